package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import folkmoot.client.tracing.Tracing;
import folkmoot.entity.Activity;
import folkmoot.entity.EntityType;
import folkmoot.node.time.Clock;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Neither the log nor a stored failure has all of a huge exception of the user's code. */
class LongFailuresTest {
  record Go() {}

  private static RuntimeException huge(String part) {
    String text = "begins " + "x".repeat(part.equals("message") ? 21_000_000 : 1_000_000);
    RuntimeException failure = new IllegalStateException(part.equals("message") ? text : "begins");
    switch (part) {
      case "cause" -> failure.initCause(new IOException(text, failure));
      case "suppressed" -> failure.addSuppressed(new IOException(text));
      case "many" -> {
        for (int count = 0; count < 1000; count++)
          failure.addSuppressed(new IOException("x".repeat(1000)));
      }
      default -> {}
    }
    return failure;
  }

  private static EntityType<Go, Long, Long> throwing(RuntimeException failure) {
    return EntityType.of(
        "huge",
        Go.class,
        Long.class,
        Long.class,
        0L,
        (context, state, command) -> {
          throw failure;
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"message", "cause", "suppressed", "many"})
  void anActivityThrows(String part) {
    RuntimeException failure = huge(part);
    Activity.Code<Long, Long> code =
        (attempt, input) -> {
          throw failure;
        };
    CallRequest request =
        new CallRequest(
            "a",
            "POST",
            "/",
            "1".getBytes(UTF_8),
            "key",
            "",
            Duration.ofHours(1),
            false,
            true,
            Optional.of(new CallRequest.Origin("huge", "1", 1, 0, 1)),
            Optional.empty());
    ActivityCode<Long, Long> activity =
        new ActivityCode<>(
            Activity.of("a", Long.class, Long.class).with(code), Clock.system(), Tracing.NONE);
    assertShort(ActivityCode.class, () -> activity.run(throwing(failure), request).toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"message", "cause", "suppressed", "many"})
  void aHandlerThrows(String part) {
    Message go =
        new Message(
            1,
            new EntityId("huge", "1"),
            CodeVersion.of(Message.FROM_CLIENT),
            "Go",
            "{}".getBytes(UTF_8));
    EntityCode.Invocation invocation =
        new EntityCode.Invocation(
            StoredEntity.NONE,
            go,
            1000,
            0,
            0,
            Set.of(),
            Set.of(),
            new EntityCode.Options(
                EntityRules.STANDARD,
                Optional.empty(),
                EntityCode.ClientCode.SAME,
                StepList.NONE,
                true));
    EntityCode<Go, Long, Long> code = new EntityCode<>(throwing(huge(part)));
    assertShort(EntityCode.class, () -> code.run(invocation).error());
  }

  private static void assertShort(Class<?> logging, Supplier<String> storedFailure) {
    Logger logger = (Logger) LoggerFactory.getLogger(logging);
    String thread = Thread.currentThread().getName();
    ListAppender<ILoggingEvent> lines =
        new ListAppender<>() {
          @Override
          protected void append(ILoggingEvent line) {
            if (line.getThreadName().equals(thread)) super.append(line);
          }
        };
    lines.start();
    logger.addAppender(lines);
    try {
      assertThat(storedFailure.get()).contains("begins").hasSizeLessThan(1000);
    } finally {
      logger.detachAppender(lines);
    }
    String logged = ThrowableProxyUtil.asString(lines.list.get(0).getThrowableProxy());
    assertThat(logged.length()).isLessThan(100_000);
    assertThat(logged).contains("IllegalStateException: begins", "LongFailuresTest.huge");
  }
}
