package folkmoot.spring;

import folkmoot.client.FolkmootClient;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityType;
import folkmoot.workflow.WorkflowType;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Defines the beans of the starter. Only Spring Boot uses this class. */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class)
@Conditional(Conditions.Enabled.class)
@Import({KeyspaceBeans.class, HealthBean.class, OpenTelemetryBean.class})
public final class FolkmootAutoConfiguration {
  private final FolkmootProperties properties;

  FolkmootAutoConfiguration(Environment environment) {
    properties = new FolkmootProperties(environment);
  }

  /** Is missing if the application has a client of its own. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnMissingBean(FolkmootClient.class)
  @Order(1)
  static class ClientBean {
    @Bean(destroyMethod = "")
    @DependsOn("folkmootKeyspaces")
    FolkmootClient folkmootClient(Connection connection) {
      return connection.client();
    }
  }

  /** Is missing if the application has a node of its own. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnMissingBean(EmbeddedNode.class)
  @Order(2)
  static class NodeBean {
    /** There is none if an application that was prepared ahead of time gets its URLs later. */
    @Bean(destroyMethod = "")
    @Conditional(Conditions.NodeWanted.class)
    EmbeddedNode folkmootNode(Connection connection) {
      return connection.node().orElse(null);
    }
  }

  /** Prefers a node to a client of the application, since that may be for another cluster. */
  @Bean
  Connection folkmootConnection(ListableBeanFactory beans)
      throws IOException, InterruptedException {
    EmbeddedNode node =
        properties.isRemote() ? null : ofApplication(beans, EmbeddedNode.class, NodeBean.class);
    if (node != null) return Connection.over(node);
    FolkmootClient client =
        properties.describesNode()
            ? null
            : ofApplication(beans, FolkmootClient.class, ClientBean.class);
    if (client != null) return Connection.over(client, properties);
    String[] clients = beans.getBeanNamesForType(FolkmootClient.class, true, false);
    if (clients.length > 1 && !properties.isRemote() && !properties.describesNode())
      throw new IllegalArgumentException(
          "The starter cannot choose among the clients "
              + String.join(", ", clients)
              + ": mark one as @Primary, or set folkmoot.enabled=false");
    return properties.isRemote()
        ? Connection.remote(properties, inOrder(beans, FolkmootClientBuilderCustomizer.class))
        : Connection.embedded(properties, inOrder(beans, EmbeddedNodeBuilderCustomizer.class));
  }

  /** Returns the bean for which a configuration of the starter has backed away, or null. */
  private static <T> T ofApplication(BeanFactory beans, Class<T> type, Class<?> configuration) {
    return beans.getBeanProvider(configuration).getIfAvailable() == null
        ? beans.getBeanProvider(type).getIfUnique()
        : null;
  }

  private static <T> List<T> inOrder(BeanFactory beans, Class<T> type) {
    return beans.getBeanProvider(type).orderedStream().toList();
  }

  @Bean
  @ConfigurationProperties("folkmoot")
  ShownProperties folkmootProperties() {
    return new ShownProperties(properties);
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

  /** A context also hears the events of its children, such as that of the management server. */
  @Bean
  ApplicationListener<ContextRefreshedEvent> folkmootReadyEvents(
      Keyspaces keyspaces, ApplicationContext own) {
    return event -> {
      if (own.equals(event.getSource()))
        keyspaces.whenEnsured(() -> own.publishEvent(new FolkmootReadyEvent(own)));
    };
  }

  @Bean
  @DependsOn("folkmootKeyspaces")
  Hosting folkmootHosting(
      Connection connection,
      ObjectProvider<EntityType<?, ?, ?>> types,
      ObjectProvider<WorkflowType<?, ?>> workflows,
      ObjectProvider<ActivityWorker<?, ?>> workers) {
    return new Hosting(
        connection.node(),
        types.stream().toList(),
        workflows.stream().toList(),
        workers.stream().toList(),
        properties.duration("stop-wait"));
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
  @ConditionalOnMissingBean(name = "folkmootMeters")
  MeterBinder folkmootMeters(Connection connection) {
    return registry -> connection.node().ifPresent(node -> node.bindTo(registry));
  }
}
