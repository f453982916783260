package folkmoot.spring;

import folkmoot.client.FolkmootClient;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityType;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.time.Duration;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.core.env.Environment;

/** Defines the beans of the starter. Only Spring Boot uses this class. */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class)
@Import({ClientBeans.class, Boot3Health.class, Boot4Health.class})
public final class FolkmootAutoConfiguration {
  private static final Duration DEFAULT_STOP_WAIT = Duration.ofSeconds(10);

  private final FolkmootProperties properties;

  FolkmootAutoConfiguration(Environment environment) {
    properties = new FolkmootProperties(environment);
  }

  @Bean
  Connection folkmootConnection() throws IOException, InterruptedException {
    return Connection.open(properties);
  }

  /** The node votes, so it must not wait for the beans of the application. */
  @Bean
  BeanFactoryInitializer<ListableBeanFactory> folkmootEarlyStart() {
    return beans -> beans.getBean(Connection.class);
  }

  @Bean
  Keyspaces folkmootKeyspaces(Connection connection) throws InterruptedException {
    return Keyspaces.ensure(connection, properties);
  }

  @Bean(destroyMethod = "")
  @DependsOn("folkmootKeyspaces")
  FolkmootClient folkmootClient(Connection connection) {
    return connection.client();
  }

  @Bean
  @DependsOn("folkmootKeyspaces")
  Hosting folkmootHosting(
      Connection connection,
      ObjectProvider<EntityType<?, ?, ?>> types,
      ObjectProvider<ActivityWorker<?, ?>> workers) {
    return new Hosting(
        connection.node(),
        types.stream().toList(),
        workers.stream().toList(),
        properties.get("stop-wait", Duration.class).orElse(DEFAULT_STOP_WAIT));
  }

  @Bean
  SmartLifecycle folkmootOffer(Hosting hosting) {
    return hosting.offer();
  }

  @Bean
  GenericApplicationListener folkmootHandOver(Hosting hosting, ApplicationContext context) {
    return hosting.handOver(context);
  }

  @Bean
  SmartLifecycle folkmootWithdrawal(Hosting hosting) {
    return hosting.withdrawal();
  }

  @Bean
  FolkmootHealth folkmootStatus(Connection connection, Keyspaces keyspaces) {
    return new FolkmootHealth(connection, keyspaces);
  }

  /** It listens to events, so Spring may need it before any other bean. */
  @Bean
  @ConditionalOnMissingBean(ApplicationAvailability.class)
  ApplicationAvailabilityBean applicationAvailability(ObjectProvider<FolkmootHealth> health) {
    return new FolkmootAvailability(health::getObject);
  }

  @Bean
  MeterBinder folkmootMeters(Connection connection) {
    return registry -> connection.node().ifPresent(node -> node.bindTo(registry));
  }
}
