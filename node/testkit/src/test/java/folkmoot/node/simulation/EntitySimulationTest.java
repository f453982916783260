package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CallRule;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.entity.Input;
import folkmoot.protocol.entity.JointTurnRule;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.RelayRule;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.entity.TurnRule;
import folkmoot.protocol.hold.CutRule;
import folkmoot.protocol.stream.StreamKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The bank of entities keeps its promises under all faults, and each broken rule is found. */
@Tag("slow")
@Tag("long")
class EntitySimulationTest {
  private static final int SEEDS = 10;
  private static final EntitySimulation.Plan WITH_CUTS =
      EntitySimulation.Plan.withCuts(Selection.ALL);
  private static final MutationTarget<EntitySimulation.Plan> SIMULATION =
      new MutationTarget<>(
          EntitySimulation.Plan.USUAL,
          (seed, plan) -> EntitySimulation.run(seed, plan, Optional.empty()).violations());

  private static Simulation.Report run(long seed) {
    return EntitySimulation.run(seed, WITH_CUTS, Optional.empty());
  }

  @Test
  void noPromiseIsBroken() {
    List<Simulation.Report> reports =
        LongStream.rangeClosed(1, SEEDS).parallel().mapToObj(EntitySimulationTest::run).toList();
    assertThat(reports)
        .allSatisfy(
            report -> assertThat(report.violations()).as("seed %d", report.seed()).isEmpty());
    assertThat(reports)
        .flatMap(report -> report.faults().keySet())
        .contains(
            "crash",
            "upgrade",
            "outbox_rewound",
            "parked",
            "found",
            "range_found",
            "bundled",
            "bundled_repeated",
            "left_out",
            "late_attempt",
            "late_commit",
            "clock_jump",
            "cut_read",
            "activity_parked",
            "activity_rerun",
            "call_cancelled",
            "call_hurried",
            "state_set",
            "set_outdated");
    assertThat(run(1)).as("the same seed").isEqualTo(reports.get(0));
  }

  static Stream<MutantHunt> hunts() {
    Map<String, Object> all = new LinkedHashMap<>();
    turns(all);
    jointTurns(all);
    relays(all);
    answers(all);
    calls(all);
    repairs(all);
    indexes(all);
    return Stream.concat(
        all.entrySet().stream()
            .map(each -> SIMULATION.hunt("entities: " + each.getKey(), each.getValue())),
        Stream.concat(cutHunts(), scriptedHunts()));
  }

  private static Stream<MutantHunt> scriptedHunts() {
    return Stream.of(
        EntityScripts.REWRITTEN_RECORD.hunt(
            "entities: the walk goes on although a page was refused",
            new IndexRule() {
              @Override
              public boolean isPageDone(boolean areAllWritten) {
                return true;
              }
            }),
        ControlScripts.UNKNOWN_INDEX.hunt(
            "entities: older code adds a record behind the walk",
            new IndexRule() {
              @Override
              public boolean mayRun(IndexList list, OfferedCode code) {
                return true;
              }
            }),
        EntityScripts.LONG_ACTIVITY.hunt(
            "entities: other nodes step in while the host makes attempts",
            new CallRule() {
              @Override
              public boolean defersToHost() {
                return false;
              }
            }),
        EntityScripts.PAUSED_HOST.hunt(
            "entities: a joint turn does not compare its receipts",
            new JointTurnRule() {
              @Override
              public List<Comparison> requiresNoReceipt(Asked bundle) {
                return List.of();
              }
            }));
  }

  static Stream<MutantHunt> cutHunts() {
    var simulation =
        new MutationTarget<>(
                WITH_CUTS,
                (seed, plan) -> EntitySimulation.run(seed, plan, Optional.empty()).violations())
            .on(seed -> seed % 5 != 0);
    return Stream.of(
        simulation.hunt(
            "entities: a trim passes a freeze",
            new CutRule() {
              @Override
              public boolean stopsDeletes() {
                return false;
              }
            }),
        simulation.hunt(
            "entities: a refused commit is a failure of its command",
            new TurnRule() {
              @Override
              public boolean failsWhenRefused() {
                return true;
              }
            }),
        simulation.hunt(
            "entities: a partition thaws before all are frozen",
            new CutRule() {
              @Override
              public boolean mayThaw(int frozen, int partitions) {
                return true;
              }
            }));
  }

  private static void turns(Map<String, Object> all) {
    all.put(
        "a turn that changes nothing is not committed",
        new TurnRule() {
          @Override
          public boolean mustCommit(boolean changesAnything) {
            return changesAnything;
          }
        });
    all.put(
        "a rejection gets no receipt",
        new TurnRule() {
          @Override
          public boolean keepsReceipt(int status) {
            return status == Receipt.REPLIED;
          }
        });
    all.put(
        "a reply leaves before the commit",
        new TurnRule() {
          @Override
          public boolean awaitsCommit() {
            return false;
          }
        });
    all.put(
        "the version of the record is not compared",
        new TurnRule() {
          @Override
          public List<Comparison> requiresRecord(EntityId entity, long version) {
            return List.of();
          }
        });
    all.put("a receipt is not looked for", unchecked(Asked.class::isInstance));
    all.put(
        "a timer need not be there",
        unchecked(input -> input instanceof Due due && due.timer().isPresent()));
    all.put(
        "a message need not be there",
        unchecked(input -> input instanceof Due due && due.timer().isEmpty()));
  }

  private static void jointTurns(Map<String, Object> all) {
    all.put(
        "a bundle whose commands are all left out gets no receipt",
        new JointTurnRule() {
          @Override
          public boolean keepsReceipt(int takenCommands) {
            return takenCommands > 0;
          }
        });
    all.put(
        "two attempts of a bundle share a turn",
        new JointTurnRule() {
          @Override
          public boolean mayShareTurn(Asked bundle, Asked other) {
            return true;
          }
        });
    all.put(
        "a shared commit compares only for its first turn",
        new JointTurnRule() {
          @Override
          public List<Comparison> requiresAll(List<Transaction> turns) {
            return turns.get(0).compare();
          }
        });
    all.put(
        "a joint turn does not compare its records",
        new JointTurnRule() {
          @Override
          public List<Comparison> requiresRecord(TurnRule ofTurns, Turn.Basis basis) {
            return List.of();
          }
        });
  }

  private static TurnRule unchecked(Predicate<Input> isTrusted) {
    return new TurnRule() {
      @Override
      public List<Comparison> requires(Input input) {
        return isTrusted.test(input) ? List.of() : STANDARD.requires(input);
      }
    };
  }

  private static void answers(Map<String, Object> all) {
    all.put(
        "the answer to a rejected ask is lost",
        new TurnRule() {
          @Override
          public List<Message> messages(Effects effects) {
            return effects.status() == Receipt.REJECTED ? List.of() : effects.sent();
          }
        });
    all.put(
        "an answer is sent twice",
        new TurnRule() {
          @Override
          public List<Message> messages(Effects effects) {
            Stream<Message> answers =
                effects.sent().stream()
                    .filter(message -> message.attached(Attachment.Outcome.class).isPresent());
            return Stream.concat(effects.sent().stream(), answers).toList();
          }
        });
  }

  private static void calls(Map<String, Object> all) {
    all.put(
        "a call is given up before its deadline",
        new CallRule() {
          @Override
          public boolean isRetried(Call call, int failures) {
            return failures < 2;
          }
        });
    all.put(
        "each attempt has a key of its own",
        new CallRule() {
          @Override
          public String idempotencyKey(Call call, int attempt) {
            return call.idempotencyKey() + (attempt == 1 ? "" : attempt);
          }
        });
    all.put(
        "an activity that has failed is not parked",
        new CallRule() {
          @Override
          public Message answer(Call call, Attachment.Outcome outcome) {
            return call.hasResultCommands() ? STANDARD.answer(call, outcome) : call.onSuccess();
          }
        });
    all.put(
        "an answer runs after its deadline has fired",
        new CallRule() {
          @Override
          public boolean takesAnswer(StoredEntity asker, Attachment.Awaited answer) {
            return true;
          }
        });
    all.put(
        "a deadline fires after its answer",
        new CallRule() {
          @Override
          public StoredEntity afterAnswer(StoredEntity asker, Attachment.Awaited answer) {
            return asker;
          }
        });
  }

  private static void repairs(Map<String, Object> all) {
    all.put(
        "a call is cancelled although it has ended",
        new CallRule() {
          @Override
          public Transaction cancel(Due stored, Call call, String lastError) {
            return new Transaction(
                List.of(), STANDARD.cancel(stored, call, lastError).then(), List.of(), 0);
          }
        });
    all.put(
        "a cancelled call has no answer",
        new CallRule() {
          @Override
          public Transaction cancel(Due stored, Call call, String lastError) {
            return new Transaction(List.of(stored.isThere()), stored.deletion(), List.of(), 0);
          }
        });
    all.put(
        "a state is set whatever its version is",
        new TurnRule() {
          @Override
          public boolean allows(Repairs.Change change, long recordVersion) {
            return true;
          }
        });
  }

  private static void indexes(Map<String, Object> all) {
    all.put(
        "the entry of an old value stays",
        new IndexRule() {
          @Override
          public List<Step> entries(EntityId entity, StoredEntity before, StoredEntity after) {
            return STANDARD.entries(entity, before, after).stream()
                .filter(Step.Put.class::isInstance)
                .toList();
          }
        });
    all.put(
        "an index serves before the walk has ended",
        new IndexRule() {
          @Override
          public boolean isComplete(IndexList list, String name, long pausedVersion) {
            return list.names().contains(name);
          }
        });
    all.put(
        "a page goes on behind the value of the last entry",
        new IndexRule() {
          @Override
          public String resumesAfter(String lastEntry) {
            return lastEntry.substring(0, lastEntry.indexOf(IndexKeys.END_OF_VALUE) + 1) + "~";
          }
        });
    all.put(
        "the walk overwrites a command",
        new IndexRule() {
          @Override
          public List<Comparison> requiresWalkedRecord(EntityId entity, long version) {
            return List.of();
          }
        });

    all.put(
        "the list of indexes is not compared",
        new IndexRule() {
          @Override
          public List<Comparison> requiresList(String type, long version) {
            return List.of();
          }
        });
  }

  private static void relays(Map<String, Object> all) {
    // A second stands for a day beside a fault of a few seconds.
    all.put(
        "a watermark expires as a receipt does",
        new RelayRule() {
          @Override
          public Step remember(int source, byte[] watermark) {
            return new Step.PutFor(EntityKeys.watermark(source), watermark, 1000);
          }
        });
    all.put(
        "a watermark has only a number",
        new RelayRule() {
          @Override
          public byte[] watermark(Due last) {
            return Counters.encode(StreamKeys.numberOf(last.key()));
          }

          @Override
          public byte[] timedWatermark(Due last) {
            return watermark(last);
          }
        });
    all.put(
        "a watermark is not compared",
        new RelayRule() {
          @Override
          public List<Comparison> requiresWatermark(int source, long version) {
            return List.of();
          }
        });
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
