package folkmoot.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import folkmoot.opentelemetry.OpenTelemetryTracing;
import folkmoot.workflow.WorkflowType;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.SimpleCommandLinePropertySource;

@Tag("slow")
@Tag("long")
class BeansTest {
  /** No node listens there. */
  private static final String URL = "http://127.0.0.1:" + FreePorts.next();

  /** These only connect the others, and no application has a bean for the same purpose. */
  private static final List<String> INTERNAL =
      List.of(
          "folkmootConnection",
          "folkmootProperties",
          "folkmootEarlyStart",
          "folkmootKeyspaces",
          "folkmootReadyEvents",
          "folkmootHosting",
          "folkmootOffer",
          "folkmootHandOver",
          "folkmootWithdrawal",
          "folkmootStatus");

  private static AnnotationConfigApplicationContext start(
      Consumer<AnnotationConfigApplicationContext> ownBeans, String... properties) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    context.setAllowBeanDefinitionOverriding(false);
    String[] arguments =
        Stream.concat(Stream.of("folkmoot.keyspace-wait=0s"), Stream.of(properties))
            .map(property -> "--" + property)
            .toArray(String[]::new);
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new SimpleCommandLinePropertySource(arguments));
    ownBeans.accept(context);
    context.register(
        ConfigurationPropertiesAutoConfiguration.class, FolkmootAutoConfiguration.class);
    context.refresh();
    return context;
  }

  private static <T> void add(
      AnnotationConfigApplicationContext context, String name, Class<T> type, T bean) {
    context.registerBean(name, type, () -> bean);
  }

  @Test
  void eachBeanBacksAwayForOneOfTheApplication(@TempDir Path folder) {
    EmbeddedNode node = EmbeddedNode.builder(folder).timeout(Duration.ofMinutes(3)).start();
    FolkmootClient client = FolkmootClient.builder(URL).build();
    record Own(String name, Class<?> type, Object bean) {}
    Map<String, Own> own =
        Map.of(
            "folkmootClient",
            new Own("mine", FolkmootClient.class, client),
            "folkmootNode",
            new Own("myNode", EmbeddedNode.class, node),
            "shop",
            new Own("shop", KeyspaceClient.class, client.keyspace("other")),
            "applicationAvailability",
            new Own("available", ApplicationAvailability.class, new ApplicationAvailabilityBean()),
            "folkmootMeters",
            new Own("folkmootMeters", MeterBinder.class, (MeterBinder) registry -> {}),
            "folkmootHealthIndicator",
            new Own(
                "folkmootHealthIndicator",
                HealthIndicator.class,
                (HealthIndicator) () -> Health.up().build()));
    List<String> names = new ArrayList<>(List.of("shop"));
    Stream.concat(
            Stream.of(FolkmootAutoConfiguration.class, HealthBean.class, OpenTelemetryBean.class),
            Stream.of(FolkmootAutoConfiguration.class.getDeclaredClasses()))
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> method.isAnnotationPresent(Bean.class))
        .map(Method::getName)
        .forEach(names::add);
    names.removeAll(INTERNAL);
    assertThat(names).containsExactlyInAnyOrderElementsOf(own.keySet());

    try (var context =
        start(
            beans ->
                own.values()
                    .forEach(
                        each -> beans.getBeanFactory().registerSingleton(each.name(), each.bean())),
            "folkmoot.keyspaces.shop=",
            "folkmoot.keyspaces.keys=")) {
      for (Own each : own.values())
        assertThat(context.getBeanNamesForType(each.type()))
            .filteredOn(name -> !name.equals("keys"))
            .containsExactly(each.name());
      assertThat(context.getBean(Connection.class).node()).containsSame(node);
    } finally {
      assertThat(node.ended()).as("the application closes its own node").isNotDone();
      node.close();
      client.close();
    }
  }

  @Test
  void aTypeOfWorkflowsIsABean(@TempDir Path folder) {
    Activity<String, Integer> count = Activity.of("count", String.class, Integer.class);
    var type =
        WorkflowType.of(
            "length", String.class, Integer.class, (flow, text) -> flow.run(count, text));
    Duration patience = Duration.ofMinutes(3);
    try (EmbeddedNode node = EmbeddedNode.builder(folder).timeout(patience).start();
        var context =
            start(beans -> {
              add(beans, "myNode", EmbeddedNode.class, node);
              add(beans, "length", WorkflowType.class, type);
              add(beans, "count", ActivityWorker.class, count.with((_, text) -> text.length()));
            })) {
      node.ready().join();
      node.client().ensureKeyspace("shop", Map.of("content", "entities")).join();
      var run = context.getBean(FolkmootClient.class).keyspace("shop").workflow(type, "a");
      run.start("four").join();
      assertThat(run.result(patience).join()).isEqualTo(4);
    }
  }

  @Test
  void aClientOfTheApplicationNeedsNoPropertiesAndServesTheKeyspaces() {
    for (String urls : List.of("", URL)) {
      FolkmootClient client = FolkmootClient.builder(URL).build();
      try (var context =
          start(
              beans -> add(beans, "folkmootClient", FolkmootClient.class, client),
              "folkmoot.urls=" + urls,
              "folkmoot.keyspaces.shop=")) {
        assertThat(context.getBean(FolkmootClient.class))
            .isSameAs(client)
            .isSameAs(context.getBean(Connection.class).client());
        assertThat(context.getBean("shop")).isInstanceOf(KeyspaceClient.class);
        assertThat(context.getBeanNamesForType(EmbeddedNode.class)).isEmpty();
      }
    }
  }

  @Test
  void severalClientsOfTheApplicationAreNamedIfTheStarterNeedsOne() {
    Consumer<AnnotationConfigApplicationContext> two =
        beans -> {
          add(beans, "east", FolkmootClient.class, FolkmootClient.builder(URL).build());
          add(beans, "west", FolkmootClient.class, FolkmootClient.builder(URL).build());
        };
    assertThatThrownBy(() -> start(two)).rootCause().hasMessageContaining("east, west");
    start(two, "folkmoot.urls=" + URL).close();
  }

  @Test
  void propertiesOfANodeAndOfAClientDoNotGoTogether() {
    String urls = "folkmoot.urls=" + URL;
    assertThatThrownBy(() -> start(beans -> {}, urls, "folkmoot.archive.target=s3://bucket"))
        .rootCause()
        .hasMessageContainingAll("there is no node", "folkmoot.archive.target");
    assertThatThrownBy(() -> start(beans -> {}, "folkmoot.data-dir=none", "folkmoot.token=a"))
        .rootCause()
        .hasMessageContainingAll("do not protect a node", "folkmoot.token");
    start(beans -> {}, urls, "folkmoot.data-dir=").close();
  }

  @Test
  void customizersComeAfterTheProperties() {
    FolkmootClientBuilderCustomizer patient = builder -> builder.timeout(Duration.ofSeconds(1));
    // The client would refuse the timeout of the property.
    start(
            beans -> add(beans, "patient", FolkmootClientBuilderCustomizer.class, patient),
            "folkmoot.urls=" + URL,
            "folkmoot.timeout=1ms")
        .close();
  }

  record Begin() {}

  private static final Activity<String, String> WORK =
      Activity.of("work", String.class, String.class);
  private static final EntityType<Begin, String, String> JOB =
      EntityType.of(
          "job",
          Begin.class,
          String.class,
          String.class,
          "",
          (context, state, begin) -> {
            context.run(WORK, "", Duration.ofHours(1));
            return Effect.reply("");
          });

  @Test
  void aTypeThatContradictsItselfStopsTheStart() {
    for (String mode : List.of("folkmoot.temporary=true", "folkmoot.urls=" + URL))
      assertThatThrownBy(() ->
              start(beans -> add(beans, "job", EntityType.class, JOB.compatibleWith(2)), mode))
          .rootCause()
          .hasMessage(
              "the entity type job cannot be compatible with version 2, since its own is 1");
  }

  @Test
  void aDrainOutlastsTheStopWait(@TempDir Path folder) throws InterruptedException {
    Semaphore mayEnd = new Semaphore(0);
    var worker =
        WORK.with(
                (attempt, input) -> {
                  mayEnd.acquire();
                  return input;
                })
            .drain(Poll.PATIENCE);
    try (EmbeddedNode node = EmbeddedNode.builder(folder).timeout(Poll.PATIENCE).start()) {
      var context =
          start(
              beans -> {
                beans.getBeanFactory().registerSingleton("node", node);
                add(beans, "job", EntityType.class, JOB);
                add(beans, "work", ActivityWorker.class, worker);
              },
              "folkmoot.stop-wait=0s");
      node.client().ensureKeyspace("jobs", Map.of("content", "entities")).join();
      node.client().keyspace("jobs").entity(JOB, "a").ask(new Begin()).join();
      Poll.until("the attempt runs", mayEnd::hasQueuedThreads);
      Thread closing = new Thread(context::close);
      closing.start();
      Poll.until(
          "the close waits",
          () -> !closing.isAlive() || closing.getState() == Thread.State.TIMED_WAITING);
      mayEnd.release();
      closing.join();
      node.offer(List.of(), List.of());
      assertThat(mayEnd.availablePermits()).isZero();
      assertThat(node.client().call("GET", "/v1/keyspaces/jobs/calls", "").join().get("calls"))
          .isEmpty();
    }
  }

  private static OpenTelemetry recordingSdk() {
    var processor = SimpleSpanProcessor.create(InMemorySpanExporter.create());
    return OpenTelemetrySdk.builder()
        .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(processor).build())
        .build();
  }

  @Test
  void aContextKeepsItsSpansWhenALaterOneCloses() {
    Consumer<AnnotationConfigApplicationContext> traced =
        beans -> add(beans, "otel", OpenTelemetry.class, recordingSdk());
    AnnotationConfigApplicationContext first = start(traced, "folkmoot.urls=" + URL);
    try (first) {
      start(traced, "folkmoot.urls=" + URL).close();

      assertThat(new OpenTelemetryTracing().beginCall().isSampled()).isTrue();
    }
    assertThat(new OpenTelemetryTracing().beginCall().isSampled()).isFalse();
  }

  @Test
  void theStarterAndItsHealthCanBeTurnedOff() {
    try (var context = start(beans -> {}, "folkmoot.enabled=off", "folkmoot.keyspaces.shop=")) {
      assertThat(context.getBeanDefinitionNames())
          .noneMatch(name -> name.startsWith("folkmoot") || name.equals("shop"));
    }
    try (var context =
        start(beans -> {}, "folkmoot.urls=" + URL, "management.health.defaults.enabled=false")) {
      assertThat(context.getBeanNamesForType(HealthIndicator.class)).isEmpty();
    }
  }

  @Test
  void configpropsShowsThePropertiesButNoSecret() {
    try (var context =
        start(
            beans -> add(beans, "own", FolkmootClient.class, FolkmootClient.builder(URL).build()),
            "folkmoot.urls[0]=" + URL.replace("//", "//me:s3cret@"),
            "folkmoot.token=s3cret",
            "folkmoot.raft.heartbeat-interval=PT1S",
            "folkmoot.keyspaces.shop.partitions=2",
            "folkmoot.engines.pow.key=s3cret",
            "folkmoot.archive.target=s3://me:s3cret@bucket",
            "folkmoot.participants.pay.url=http://127.0.0.1/s3cret",
            "folkmoot.participants.pay.timeout=2s",
            "folkmoot.participants.pay.headers.timeout=s3cret")) {
      var endpoint = new ConfigurationPropertiesReportEndpoint(List.of(), Show.ALWAYS);
      endpoint.setApplicationContext(context);
      JsonNode report =
          new ObjectMapper().valueToTree(endpoint.configurationPropertiesWithPrefix("folkmoot"));
      JsonNode shown = report.findValue("folkmootProperties").get("properties");

      assertThat(shown.at("/raft/heartbeat-interval").asText()).isEqualTo("1000ms");
      assertThat(shown.at("/keyspaces/shop/partitions").asInt()).isEqualTo(2);
      assertThat(shown.at("/participants/pay/timeout").asText()).isEqualTo("2s");
      assertThat(shown.at("/stop-wait").asText()).isEqualTo("10s");
      assertThat(report.toString()).contains(URL.substring(7)).doesNotContain("s3cret");
    }
  }
}
