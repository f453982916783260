package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.transport.Request;
import folkmoot.gateway.client.EntityFeed;
import folkmoot.gateway.client.FeedRule;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CallRule;
import folkmoot.protocol.entity.CleanupRule;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IdKeys;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.NonceRule;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.ParkingRule;
import folkmoot.protocol.entity.RelayRule;
import folkmoot.protocol.entity.RolloutRule;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.entity.TurnRule;
import folkmoot.protocol.stream.StreamEvent;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each broken rule of restores, rollouts, feeds, erasures and parked work of entities is found, for
 * its own reason.
 */
@Tag("slow")
@Tag("long")
class ControlMutantsTest {
  private static final MutationTarget<GroupsSimulation.Plan> RESTORED =
      seeds("entities,subscriptions,backups");

  private static final MutationTarget<GroupsSimulation.Plan> SPLIT =
      seeds("entities,subscriptions,splits");

  private static final MutationTarget<GroupsSimulation.Plan> BANK = seeds("entities");

  private static final MutationTarget<GroupsSimulation.Plan> SUBSCRIBED =
      seeds("entities,subscriptions");

  record Mutant(MutationTarget<?> target, String violation, String mistake, Object rule) {
    /** A seed on which another effect of the mistake comes first does not count. */
    MutantHunt hunt() {
      MutantHunt any = target.hunt("controls: " + mistake, rule);
      return new MutantHunt(
          any.mutant(),
          any.suits(),
          seed ->
              any.broken().apply(seed).stream()
                  .limit(1)
                  .filter(first -> first.startsWith(violation + ": "))
                  .toList(),
          any.sound());
    }

    @Override
    public String toString() {
      return mistake;
    }
  }

  private static MutationTarget<GroupsSimulation.Plan> seeds(String workloads) {
    return new MutationTarget<>(
        GroupsSimulation.Plan.combined(WorkloadKind.parse(workloads), Selection.ALL),
        (seed, plan) -> GroupsSimulation.run(seed, plan).violations());
  }

  static Stream<Mutant> mutants() {
    return Stream.of(restores(), rollouts(), feeds(), endings(), parking()).flatMap(some -> some);
  }

  static Stream<MutantHunt> hunts() {
    return mutants().map(Mutant::hunt);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutants")
  void theSimulationFindsIt(Mutant mutant) {
    assertThat(mutant.hunt().run().violation()).startsWith(mutant.violation() + ": ");
  }

  private static Stream<Mutant> restores() {
    return Stream.of(
        new Mutant(
            ControlScripts.REPLAY,
            "nonce",
            "the body is not hashed",
            new NonceRule() {
              @Override
              public Request identity(Request request) {
                return new Request(
                    request.kind(),
                    request.target(),
                    request.name(),
                    List.of(),
                    request.dueMillis());
              }
            }),
        new Mutant(
            ControlScripts.REPLAY,
            "nonce",
            "the due time is not hashed",
            new NonceRule() {
              @Override
              public Request identity(Request request) {
                return new Request(
                    request.kind(), request.target(), request.name(), request.bodies(), 0);
              }
            }),
        new Mutant(
            ControlScripts.REPLAY,
            "nonce",
            "equal requests are not counted",
            new NonceRule() {
              @Override
              public long derive(
                  String keyspace, Message cause, Request request, int earlier, String role) {
                return STANDARD.derive(keyspace, cause, request, 0, role);
              }
            }),
        new Mutant(
            ControlScripts.REPLAY,
            "nonce",
            "the role is not hashed",
            new NonceRule() {
              @Override
              public long derive(
                  String keyspace, Message cause, Request request, int earlier, String role) {
                return STANDARD.derive(keyspace, cause, request, earlier, "");
              }
            }),
        new Mutant(
            ControlScripts.REPLAY,
            "nonce",
            "the nonce of the cause is not hashed",
            new NonceRule() {
              @Override
              public long derive(
                  String keyspace, Message cause, Request request, int earlier, String role) {
                return STANDARD.derive(
                    keyspace,
                    new Message(0, cause.to(), CodeVersion.of(1), cause.command(), cause.body()),
                    request,
                    earlier,
                    role);
              }
            }),
        new Mutant(
            ControlScripts.REPLAY,
            "nonce",
            "a replay has other nonces",
            new NonceRule() {
              @Override
              public long derive(
                  String keyspace, Message cause, Request request, int earlier, String role) {
                return STANDARD.derive(
                    keyspace + System.identityHashCode(cause), cause, request, earlier, role);
              }
            }),
        new Mutant(
            RESTORED,
            "nonce",
            "a renamed copy has the keys of its original",
            new NonceRule() {
              @Override
              public long derive(
                  String keyspace, Message cause, Request request, int earlier, String role) {
                return STANDARD.derive("", cause, request, earlier, role);
              }
            }),
        new Mutant(
            ControlScripts.OLD_WATERMARK,
            "lost",
            "a watermark has no time",
            new RelayRule() {
              @Override
              public byte[] timedWatermark(Due last) {
                return watermark(last);
              }
            }),
        new Mutant(
            ControlScripts.PAUSE,
            "pause",
            "a timer runs during a pause",
            new TurnRule() {
              @Override
              public List<Comparison> requiresNoPause() {
                return List.of();
              }
            }),
        new Mutant(
            ControlScripts.PAUSE,
            "pause",
            "an attempt begins during a pause",
            new CallRule() {
              @Override
              public boolean waitsDuringPause() {
                return false;
              }
            }));
  }

  private static Stream<Mutant> rollouts() {
    return Stream.of(
        new Mutant(
            ControlScripts.ROLLBACK,
            "version",
            "an older worker runs a newer input",
            new RolloutRule() {
              @Override
              public boolean mayAttempt(Call activity, int ownVersion) {
                return true;
              }
            }),
        new Mutant(
            ControlScripts.ROLLBACK,
            "field",
            "older code drops unknown fields",
            new RolloutRule() {
              @Override
              public boolean keepsUnknownFields() {
                return false;
              }
            }),
        new Mutant(
            ControlScripts.ABSENT_VERSION,
            "pin",
            "a node steps in despite a pin",
            new RolloutRule() {
              @Override
              public boolean mayRun(VersionPin pin, int ownVersion, Optional<OfferedCode> ofHost) {
                return true;
              }
            }),
        new Mutant(
            ControlScripts.ABSENT_VERSION,
            "pin",
            "only the pinned version itself hosts",
            new RolloutRule() {
              @Override
              public Optional<OfferedCode> hostCode(
                  Collection<OfferedCode> offered, Optional<VersionPin> pin, int partition) {
                return STANDARD
                    .hostCode(offered, pin, partition)
                    .filter(code -> pin.stream().allMatch(set -> set.version() == code.version()));
              }
            }),
        new Mutant(
            ControlScripts.CANARY,
            "pin",
            "an excepted partition runs incompatible code",
            new RolloutRule() {
              @Override
              public Optional<OfferedCode> hostCode(
                  Collection<OfferedCode> offered, Optional<VersionPin> pin, int partition) {
                return STANDARD.hostCode(
                    offered, pin.filter(set -> !set.excepts(partition)), partition);
              }
            }),
        new Mutant(
            ControlScripts.CANARY,
            "pin",
            "an exception does not cover the children of a split",
            new RolloutRule() {
              @Override
              public Optional<OfferedCode> hostCode(
                  Collection<OfferedCode> offered, Optional<VersionPin> pin, int partition) {
                return STANDARD.hostCode(
                    offered,
                    pin.map(set -> new VersionPin(set.version(), set.except(), Integer.MAX_VALUE)),
                    partition);
              }
            }),
        new Mutant(
            ControlScripts.CANARY,
            "pin",
            "a canary adds its index",
            new RolloutRule() {
              @Override
              public boolean mayChangeIndexes(VersionPin pin, int ownVersion) {
                return true;
              }
            }),
        new Mutant(
            ControlScripts.CANARY,
            "index",
            "find refuses the list of a compatible version",
            new IndexRule() {
              @Override
              public boolean isCurrent(IndexList list, Collection<OfferedCode> offered) {
                return offered.stream().allMatch(code -> code.version() == list.version());
              }
            }));
  }

  private static Stream<Mutant> feeds() {
    return Stream.of(
        new Mutant(
            SPLIT,
            "stranger",
            "a split takes events for a queue",
            new SmallPages() {
              @Override
              public boolean dividesEvents() {
                return false;
              }
            }),
        new Mutant(
            ControlScripts.EXPIRY,
            "events",
            "an unread event expires",
            new CleanupRule() {
              @Override
              public boolean isAwaited(StreamEvent event, long slowestConsumer) {
                return false;
              }
            }),
        new Mutant(
            ControlScripts.EXPIRY,
            "events",
            "an expiry overlooks a new consumer",
            new CleanupRule() {
              @Override
              public List<Comparison> requiresSameConsumers(String type, long feedVersion) {
                return List.of();
              }
            }),
        new Mutant(
            ControlScripts.EXPIRY,
            "events",
            "a new consumer does not stop an expiry",
            new FeedRule() {
              @Override
              public List<Step> creation(String type, String consumerKey) {
                return STANDARD.creation(type, consumerKey).subList(0, 1);
              }
            }),
        new Mutant(
            ControlScripts.OLD_TOKENS,
            "events",
            "a token outlasts a restore",
            new FeedRule() {
              @Override
              public List<Comparison> requiresSameFeed(EntityFeed.Token token) {
                return List.of();
              }
            }),
        new Mutant(
            ControlScripts.OLD_TOKENS,
            "events",
            "a token outlasts a split",
            new FeedRule() {
              @Override
              public boolean isOfGroup(EntityFeed.Token token, String group) {
                return EntityKeys.partitionOf(token.group()) == EntityKeys.partitionOf(group);
              }
            }),
        new Mutant(
            ControlScripts.OLD_TOKENS,
            "events",
            "a half restored feed is read",
            new FeedRule() {
              @Override
              public boolean isWhole(ScanRange.Item before, ScanRange.Item after) {
                return true;
              }
            }));
  }

  private static Stream<Mutant> parking() {
    return Stream.of(
        new Mutant(
            BANK,
            "parking",
            "a rejected message is dropped",
            new ParkingRule() {
              @Override
              public boolean isHeard(Message rejected) {
                return true;
              }
            }),
        new Mutant(
            BANK,
            "parking",
            "an answer runs in a later life",
            new ParkingRule() {
              @Override
              public boolean missesItsEntity(Message answer, StoredEntity stored) {
                return false;
              }
            }),
        new Mutant(
            ControlScripts.LATE_ANSWER,
            "erasure",
            "a late answer is parked after an erasure",
            new ParkingRule() {
              @Override
              public boolean mayFollowErasure(Message answer, StoredEntity stored) {
                return false;
              }
            }),
        new Mutant(
            BANK,
            "parking",
            "a record does not name its parked timers",
            new ParkingRule() {
              @Override
              public boolean namesParkedTimer(StoredEntity stored) {
                return false;
              }
            }),
        new Mutant(
            BANK,
            "parking",
            "the parked commands of other entities count",
            new ParkingRule() {
              @Override
              public boolean isOverfull(long ofEntity, long ofPartition, int limit) {
                return ofPartition >= limit;
              }
            }),
        new Mutant(
            BANK,
            "parking",
            "one overfull entity stops all others",
            new ParkingRule() {
              @Override
              public boolean refuses(Message command, Effects effects, Set<EntityId> overfull) {
                return true;
              }
            }),
        new Mutant(
            BANK,
            "parking",
            "the senders to an overfull entity go on",
            new ParkingRule() {
              @Override
              public boolean refuses(Message command, Effects effects, Set<EntityId> overfull) {
                return overfull.contains(command.to());
              }
            }),
        new Mutant(
            SUBSCRIBED,
            "nonce",
            "an erasure deletes the count of requests",
            new NonceRule() {
              @Override
              public Step afterDeletion(EntityId entity, boolean isErased) {
                return new Step.Delete(IdKeys.requests(entity));
              }
            }));
  }

  private static Stream<Mutant> endings() {
    return Stream.of(
        new Mutant(
            ControlScripts.CANCEL,
            "call",
            "a cancelled activity passes for its successor",
            new CallRule() {
              @Override
              public boolean isCancelled(Call named, StoredEntity entity) {
                return !entity.activities().containsKey(named.path());
              }
            }),
        new Mutant(
            ControlScripts.ERASURE,
            "erasure",
            "a tombstone runs commands",
            new TurnRule() {
              @Override
              public boolean rejectsAll(StoredEntity stored) {
                return false;
              }
            }),
        new Mutant(
            ControlScripts.ERASURE,
            "erasure",
            "an erasure has no quarantine",
            new CleanupRule() {
              @Override
              public Duration quarantine() {
                return Duration.ZERO;
              }
            }),
        new Mutant(
            ControlScripts.ERASURE,
            "erasure",
            "an erasure leaves the calls",
            new CleanupRule() {
              @Override
              public List<String> erasedQueues(String type) {
                return List.of(EntityKeys.PARKED);
              }
            }),
        new Mutant(
            ControlScripts.ERASURE,
            "erasure",
            "an erasure leaves the parked items",
            new CleanupRule() {
              @Override
              public List<String> erasedQueues(String type) {
                return List.of(EntityKeys.calls(type));
              }
            }),
        new Mutant(
            ControlScripts.ERASURE,
            "erasure",
            "an erasure leaves the events",
            new CleanupRule() {
              @Override
              public boolean survivesErasure(StoredEvent event) {
                return true;
              }
            }),
        new Mutant(
            ControlScripts.ERASURE,
            "events",
            "an erasure deletes its own event",
            new CleanupRule() {
              @Override
              public boolean survivesErasure(StoredEvent event) {
                return false;
              }
            }),
        new Mutant(
            ControlScripts.ERASURE,
            "erasure",
            "a read has events that are being erased",
            new FeedRule() {
              @Override
              public boolean isErased(EntityFeed.Event event, long erasedThrough) {
                return false;
              }
            }));
  }
}
