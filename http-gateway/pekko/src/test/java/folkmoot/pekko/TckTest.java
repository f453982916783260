package folkmoot.pekko;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.pekko.persistence.CapabilityFlag;
import org.apache.pekko.persistence.japi.journal.JavaJournalPerfSpec;
import org.apache.pekko.persistence.japi.journal.JavaJournalSpec;
import org.apache.pekko.persistence.japi.snapshot.JavaSnapshotStoreSpec;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.scalatest.Args;
import org.scalatest.Suite;
import org.scalatest.events.Event;
import org.scalatest.events.TestFailed;
import org.scalatest.events.TestSucceeded;
import scala.Option;

/** Runs Pekko's test suite for plug-ins with all its options. No other class may use ScalaTest. */
@Tag("slow")
@Tag("long")
class TckTest {
  private static Stream<DynamicTest> run(Suite spec, int tests) {
    Queue<Event> events = new ConcurrentLinkedQueue<>();
    Args args =
        new Args(
            events::add,
            Args.apply$default$2(),
            Args.apply$default$3(),
            Args.apply$default$4(),
            Args.apply$default$5(),
            Args.apply$default$6(),
            Args.apply$default$7(),
            false,
            Args.apply$default$9(),
            Args.apply$default$10());
    spec.run(Option.empty(), args).waitUntilCompleted();
    List<DynamicTest> results = new ArrayList<>();
    for (Event event : events) {
      if (event instanceof TestSucceeded passed)
        results.add(dynamicTest(passed.testName(), () -> {}));
      if (event instanceof TestFailed failed)
        results.add(
            dynamicTest(failed.testName(), () -> fail(failed.message(), failed.throwable().get())));
    }
    // An option that is off would leave its test out.
    assertThat(results).hasSize(tests);
    return results.stream();
  }

  @Test
  void noOtherClassUsesScalaTest() {
    noClasses()
        .that()
        .haveNameNotMatching(".*\\.TckTest.*")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.scalatest..")
        .check(new ClassFileImporter().importPackages("folkmoot.pekko"));
  }

  @TestFactory
  Stream<DynamicTest> journal() {
    return run(
        new JavaJournalSpec(Fixture.config("tck-journal", "")) {
          @Override
          public CapabilityFlag supportsMetadata() {
            return CapabilityFlag.on();
          }
        },
        17);
  }

  @TestFactory
  Stream<DynamicTest> snapshotStore() {
    return run(
        new JavaSnapshotStoreSpec(Fixture.config("tck-snapshots", "")) {
          @Override
          public CapabilityFlag supportsMetadata() {
            return CapabilityFlag.on();
          }

          @Override
          public int snapshotByteSizeLimit() {
            return 3 << 20;
          }
        },
        13);
  }

  /** The speed is not judged here, so the numbers are small. */
  @TestFactory
  Stream<DynamicTest> journalUnderLoad() {
    return run(
        new JavaJournalPerfSpec(Fixture.config("tck-load", "")) {
          @Override
          public CapabilityFlag supportsMetadata() {
            return CapabilityFlag.on();
          }

          @Override
          public int eventsCount() {
            return 300;
          }

          @Override
          public int measurementIterations() {
            return 1;
          }

          @Override
          public long awaitDurationMillis() {
            return Fixture.PATIENCE.toMillis();
          }
        },
        20);
  }
}
