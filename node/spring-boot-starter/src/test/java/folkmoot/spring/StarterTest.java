package folkmoot.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.Activity;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.FreePorts;
import folkmoot.node.KeyspaceSplit;
import folkmoot.node.Poll;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

@Tag("slow")
@Tag("long")
class StarterTest {
  @TempDir private Path folder;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Empty {}

  record Start() {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop implements DisposableBean {
    static final Activity<String, Void> WORK = Activity.of("work", String.class, Void.class);
    static final EntityType<Start, String, String> JOB =
        EntityType.of(
            "job",
            Start.class,
            String.class,
            String.class,
            "",
            (context, state, start) -> {
              context.run(WORK, "", Duration.ofHours(1));
              return Effect.reply("started");
            });

    final List<String> events = new CopyOnWriteArrayList<>();

    @Bean
    EntityType<?, ?, ?> job() {
      return JOB;
    }

    @Bean
    ActivityWorker<?, ?> work(KeyspaceClient keys) {
      return WORK.with((attempt, input) -> {
        events.add("working");
        try {
          new CountDownLatch(1).await();
        } catch (InterruptedException stopping) {
          // It ends late, and still has its client.
          for (int write = 0; write < 20; write++) keys.put("a", write).join();
          events.add("interrupted");
        }
        return null;
      });
    }

    /** The keyspace exists while beans are made, but no handler runs. */
    @Bean
    String early(EmbeddedNode node, KeyspaceClient shop) throws IOException, InterruptedException {
      URI command =
          URI.create(
              "http://127.0.0.1:"
                  + node.httpPort()
                  + "/v1/keyspaces/shop/entities/job/a/Start?timeout=500");
      return HttpClient.newHttpClient()
          .send(
              HttpRequest.newBuilder(command)
                  .POST(HttpRequest.BodyPublishers.ofString("{}"))
                  .build(),
              HttpResponse.BodyHandlers.ofString())
          .body();
    }

    /** It stops before the web server would, and its last command still runs. */
    @Bean
    SmartLifecycle library(KeyspaceClient shop) {
      return new SmartLifecycle() {
        @Override
        public void start() {}

        @Override
        public void stop() {
          events.add("library stopped, job " + shop.entity(JOB, "last").ask(new Start()).join());
        }

        @Override
        public boolean isRunning() {
          return true;
        }
      };
    }

    @Override
    public void destroy() {
      events.add("destroyed");
    }
  }

  /** Sends its first command as the manual advises. */
  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Eager {
    static final EntityType<Start, String, String> GREETER =
        EntityType.of(
            "greeter",
            Start.class,
            String.class,
            String.class,
            "",
            (context, state, start) -> Effect.reply("hello"));

    final List<String> replies = new CopyOnWriteArrayList<>();
    final InMemorySpanExporter spans = InMemorySpanExporter.create();

    @Bean
    EntityType<?, ?, ?> greeter() {
      return GREETER;
    }

    @Bean
    EmbeddedNodeBuilderCustomizer region() {
      return builder -> builder.settings(ConfigFactory.parseString("folkmoot.region = north"));
    }

    @Bean
    OpenTelemetry openTelemetry() {
      return OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder()
                  .addSpanProcessor(SimpleSpanProcessor.create(spans))
                  .build())
          .build();
    }

    @EventListener
    void begin(FolkmootReadyEvent ready) {
      KeyspaceClient shop = ready.getApplicationContext().getBean("shop", KeyspaceClient.class);
      replies.add(shop.entity(GREETER, "a").ask(new Start()).join());
    }
  }

  @Test
  void aLazyApplicationHasTheSpansOfItsOwnWorkAndNoOthers() {
    try (var context =
        SpringApplication.run(
            Eager.class,
            "--spring.main.lazy-initialization=true",
            "--folkmoot.temporary=true",
            "--folkmoot.timeout=3m",
            "--folkmoot.region=south",
            "--folkmoot.keyspaces.shop.content=entities")) {
      Eager application = context.getBean(Eager.class);
      assertThat(application.replies).containsExactly("hello");
      Poll.until("it is healthy", () -> health(context).equals(Status.UP));

      assertThat(application.spans.getFinishedSpanItems())
          .extracting(SpanData::getName)
          .contains("folkmoot POST entities")
          .noneMatch(name -> name.contains("health") || name.endsWith("keyspaces"));
      assertThat(
              context.getBean(FolkmootClient.class).call("GET", "/status", null).join().toString())
          .contains("north");
    }
  }

  private static ConfigurableApplicationContext run(Class<?> application, String... properties) {
    return SpringApplication.run(
        application,
        Stream.concat(Stream.of("timeout=3m"), Stream.of(properties))
            .map(property -> "--folkmoot." + property)
            .toArray(String[]::new));
  }

  private static Status health(ConfigurableApplicationContext context) {
    return context.getBean("folkmootHealthIndicator", HealthIndicator.class).health().getStatus();
  }

  private static boolean isReady(ConfigurableApplicationContext context) {
    return context.getBean(ApplicationAvailability.class).getReadinessState()
        == ReadinessState.ACCEPTING_TRAFFIC;
  }

  @Test
  void codeRunsOnlyBetweenTheStartAndTheEndOfTheBeans() {
    List<String> events;
    Path temporary;
    MeterRegistry meters = new SimpleMeterRegistry();
    try (var context =
        run(
            Shop.class,
            "temporary=true",
            "data-dir=" + folder,
            "peers=127.0.0.1:" + FreePorts.next(),
            "stop-wait=3m",
            "keyspaces.shop.content=entities",
            "keyspaces.keys.content=keys")) {
      events = context.getBean(Shop.class).events;
      temporary = context.getBean(Connection.class).temporary().orElseThrow();
      context.getBean(MeterBinder.class).bindTo(meters);
      assertThat(context.getBean("early", String.class))
          .containsAnyOf("no_entity_host", "timeout", "no_leader");
      assertThat(events).isEmpty();

      KeyspaceSplit.begin(context.getBean(FolkmootClient.class), "shop", 2).await();
      try (var remote = remoteOf(context, "keyspaces.shop.partitions=1")) {
        assertThat(remote.getBeanNamesForType(EmbeddedNode.class)).isEmpty();
        KeyspaceClient shop = remote.getBean("shop", KeyspaceClient.class);
        assertThat(shop.entity(Shop.JOB, "b").ask(new Start()).join()).isEqualTo("started");
        Poll.until("the remote client is healthy", () -> health(remote).equals(Status.UP));
      }
      assertThatThrownBy(() -> remoteOf(context, "keyspaces.shop.partitions=7"))
          .hasStackTraceContaining("The keyspace shop exists, but partitions is 2, not 7");
      assertThatThrownBy(() -> remoteOf(context, "keyspaces.other.partitons=7"))
          .hasStackTraceContaining("Unknown field \"partitons\"");

      Poll.until("the activity runs", () -> events.contains("working"));
      assertThat(meters.get("folkmoot_activity_stuck_threads").tag("activity", "work").gauges())
          .hasSize(1);
      assertThat(meters.find("folkmoot_entities_commands_total").functionCounters())
          .anyMatch(counter -> counter.count() > 0);
      assertThat(meters.get("folkmoot_format_in_use").gauge().value()).isPositive();
      assertThat(meters.getMeters())
          .anyMatch(meter -> meter instanceof FunctionTimer timer && timer.count() > 0);
    }
    assertThat(events)
        .containsExactly("working", "interrupted", "library stopped, job started", "destroyed");
    assertThat(meters.getMeters()).isEmpty();
    assertThat(temporary).doesNotExist();
    assertThat(folder).isEmptyDirectory();
  }

  private static ConfigurableApplicationContext remoteOf(
      ConfigurableApplicationContext context, String property) {
    int port = context.getBean(EmbeddedNode.class).httpPort();
    return run(Empty.class, "urls=http://127.0.0.1:" + port, "keyspace-wait=3m", property);
  }

  @Test
  void aFounderStartsWithoutItsPeerAndStaysAliveWithoutAMajority() {
    int first = FreePorts.row(2);
    try (var one = founder(first, 0)) {
      assertThat(health(one)).isEqualTo(Status.DOWN);
      assertThat(isReady(one)).isFalse();
      List<String> replies = one.getBean(Eager.class).replies;
      assertThat(replies).isEmpty();
      try (var two = founder(first, 1)) {
        Poll.until("both are ready", () -> isReady(one) && isReady(two));
        Poll.until("the first command is answered", () -> replies.equals(List.of("hello")));
        Poll.until("that of the second", () -> !two.getBean(Eager.class).replies.isEmpty());
        assertThat(
                one.getBean(FolkmootClient.class)
                    .call("GET", "/v1/keyspaces/shop", null)
                    .join()
                    .get("partitions")
                    .asInt())
            .isEqualTo(2);
      }
      Poll.until("one is not ready alone", () -> !isReady(one));
      assertThat(one.getBean(ApplicationAvailability.class).getLivenessState())
          .isEqualTo(LivenessState.CORRECT);
    }
  }

  private ConfigurableApplicationContext founder(int firstPort, int number) {
    return run(
        Eager.class,
        "data-dir=" + folder.resolve("n" + number),
        "node-id=n" + number,
        "http-port=" + (firstPort + number),
        "peers[0]=127.0.0.1:" + firstPort,
        "peers[1]=127.0.0.1:" + (firstPort + 1),
        "keyspace-wait=0s",
        "keyspaces.shop.content=entities",
        "keyspaces.shop.partitions=2");
  }

  @Test
  void aMissingFolderOrAWrongSettingStopsTheStart() {
    assertThatThrownBy(() -> run(Empty.class))
        .hasStackTraceContaining("folkmoot.data-dir is missing");
    assertThatThrownBy(() -> run(Empty.class, "temporary=true", "participants.pay.uri=x"))
        .hasStackTraceContaining("it has the key uri");
  }

  private static String archive(ConfigurableApplicationContext context) {
    return context
        .getBean(FolkmootClient.class)
        .call("GET", "/v1/cluster/archive", null)
        .join()
        .toString();
  }

  @Test
  void aNodeKeepsAnArchiveUnlessItIsTemporary() throws IOException {
    Path target = Files.createDirectory(folder.resolve("archive"));
    String property = "archive.target=file:" + target;
    try (var context = run(Empty.class, property, "archive.keep=30d", "temporary=true")) {
      assertThat(archive(context)).contains("\"enabled\":false");
    }
    try (var context =
        run(
            Empty.class,
            property,
            "archive.every=PT1S",
            "archive.max-log-bytes=4GB",
            "data-dir=" + folder.resolve("data"))) {
      Poll.untilAsserted(() -> assertThat(archive(context)).contains("\"latest\":\"2"));
      assertThat(target).isNotEmptyDirectory();
    }
  }
}
