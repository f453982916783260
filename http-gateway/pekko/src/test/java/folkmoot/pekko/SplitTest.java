package folkmoot.pekko;

import static folkmoot.pekko.Fixture.within;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.FutureConverters;

/** Lets Pekko's split brain resolver decide with the lease. */
@Tag("slow")
@Tag("long")
class SplitTest {
  private static final String MEMBER =
      """
      pekko.actor.provider = cluster
      pekko.remote.artery { canonical { hostname = 127.0.0.1, port = 0 }, advanced.test-mode = on }
      pekko.cluster {
        jmx.enabled = off
        downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
        split-brain-resolver {
          stable-after = 2s
          down-all-when-unstable = off
          active-strategy = lease-majority
          lease-majority.lease-implementation = "folkmoot.pekko.lease"
        }
      }
      folkmoot.pekko.lease.lease-operation-timeout = 3m
      """;

  @Test
  void oneOfTwoMembersSurvivesTheirSplit() {
    ActorSystem one = Fixture.application("unused", MEMBER);
    ActorSystem other = Fixture.application("unused", MEMBER);
    try {
      for (ActorSystem member : List.of(one, other))
        Cluster.get(member).join(Cluster.get(one).selfAddress());
      awaitMembers(one, 2);
      awaitMembers(other, 2);

      cut(one, other);
      cut(other, one);

      ActorSystem survivor =
          within(
              one.getWhenTerminated()
                  .thenApply(ended -> other)
                  .applyToEither(
                      other.getWhenTerminated().thenApply(ended -> one), first -> first));
      awaitMembers(survivor, 1);
      assertThat(Cluster.get(survivor).selfMember().status()).isEqualTo(MemberStatus.up());
    } finally {
      Fixture.stop(one);
      Fixture.stop(other);
    }
  }

  private static void awaitMembers(ActorSystem of, int count) {
    new TestKit(of)
        .awaitAssert(() ->
            assertThat(Cluster.get(of).state().getMembers())
                .hasSize(count)
                .allMatch(member -> member.status().equals(MemberStatus.up())));
  }

  @SuppressWarnings(
      "deprecation") // The test mode of Artery takes the commands of the old transport.
  private static void cut(ActorSystem from, ActorSystem to) {
    RemoteActorRefProvider remote =
        (RemoteActorRefProvider) ((ExtendedActorSystem) from).provider();
    within(
        FutureConverters.asJava(
            remote
                .transport()
                .managementCommand(
                    new ThrottlerTransportAdapter.SetThrottle(
                        Cluster.get(to).selfAddress(),
                        ThrottlerTransportAdapter.bothDirection(),
                        ThrottlerTransportAdapter.blackholeThrottleMode()))));
  }
}
