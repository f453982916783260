package folkmoot.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.Successions;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HelloTurnsTest {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final List<Record> CONTENT = List.of(new Voter("self", "disk"));

  private final Set<String> silent = new HashSet<>();
  private final Set<String> deaf = new HashSet<>();
  private final Set<String> restarted = new HashSet<>();
  private final HelloTurns turns =
      new HelloTurns(
          new PeerLiveness() {
            @Override
            public OptionalLong heardNanos(Voter voter) {
              return OptionalLong.of(silent.contains(voter.nodeId()) ? -INTERVAL.toNanos() - 1 : 0);
            }

            @Override
            public OptionalLong answeredNanos(Voter voter) {
              return deaf.contains(voter.nodeId()) ? OptionalLong.empty() : OptionalLong.of(0);
            }

            @Override
            public long life(Voter voter) {
              return restarted.contains(voter.nodeId()) ? 2 : 1;
            }
          },
          () -> 0,
          INTERVAL);

  private static List<Hello> peers(int count) {
    return IntStream.range(0, count)
        .mapToObj(peer ->
            new Hello(
                new Voter("n" + peer, "disk"),
                1,
                "n" + peer + ":1",
                new TreeSet<>(),
                new TreeSet<>(),
                Optional.empty(),
                0,
                false,
                "",
                "",
                0,
                Successions.NONE))
        .toList();
  }

  private List<String> greeted(List<Hello> peers, List<Record> content) {
    Set<String> leftOut = turns.nextRound(turns.confirmed(peers), content);
    return peers.stream()
        .map(Hello::address)
        .filter(address -> !leftOut.contains(address))
        .toList();
  }

  private void settle(List<Hello> peers, List<Record> content) {
    for (int round = 0; round < HelloTurns.ROUNDS_OF_NEWS; round++)
      assertThat(greeted(peers, content)).hasSameSizeAs(peers);
  }

  @Test
  void aClusterOfFiveNeedsEveryHello() {
    assertThat(turns.confirmed(peers(4))).isEmpty();
  }

  @Test
  void ofAHundredPeersFourAreGreetedAtATimeUntilThereIsNews() {
    List<Hello> peers = peers(100);
    settle(peers, CONTENT);
    List<String> all = new ArrayList<>();
    for (int round = 0; round < 25; round++) all.addAll(greeted(peers, CONTENT));
    assertThat(all).hasSize(100).doesNotHaveDuplicates();
    settle(peers, List.of(new Voter("self", "news")));
  }

  @Test
  void theLastHeartbeatsOfAKilledPeerDoNotBringItBack() {
    turns.onPeerDown("n1");
    assertThat(turns.confirmed(peers(6)))
        .extracting(Hello::address)
        .hasSize(5)
        .doesNotContain("n1:1");
    turns.onHello("n1");
    assertThat(turns.confirmed(peers(6))).hasSize(6);
  }

  @Test
  void aPeerThatIsSilentDeafOrRestartedIsGreetedInEachRound() {
    List<Hello> peers = peers(100);
    settle(peers, CONTENT);
    silent.add("n1");
    deaf.add("n2");
    restarted.add("n3");
    assertThat(turns.confirmed(peers)).hasSize(97);
    for (int round = 0; round < 3; round++)
      assertThat(greeted(peers, CONTENT))
          .contains("n1:1", "n2:1", "n3:1")
          .hasSizeLessThanOrEqualTo(7);
  }
}
