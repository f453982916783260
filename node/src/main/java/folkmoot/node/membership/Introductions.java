package folkmoot.node.membership;

import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.KnownPeers;
import folkmoot.protocol.membership.Speaks;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Finds the {@link Speaks} that was sent before a {@link Hello}. It counts only with that Hello,
 * because a node of any cluster may send it.
 */
final class Introductions {
  /** A Speaks may be lost, but only a node that sends none says so many Hellos without one. */
  private static final int HELLOS_OF_A_MUTE_NODE = 4;

  private static final class Speaker {
    Optional<Speaks> latest = Optional.empty();
    int hellosWithout;
  }

  private final SequencedMap<String, Speaker> byAddress = new LinkedHashMap<>(16, 0.75f, true);

  void onSpeaks(String address, Speaks speaks) {
    Speaker speaker = at(address);
    speaker.latest = Optional.of(speaks);
    speaker.hellosWithout = 0;
  }

  /** Returns what this start of the node has said of itself. */
  Optional<Speaks> onHello(Hello hello) {
    Speaker speaker = at(hello.address());
    Optional<Speaks> own =
        speaker.latest.filter(speaks ->
            speaks.diskId().equals(hello.self().diskId())
                && speaks.incarnation() == hello.incarnation());
    if (own.isEmpty()) speaker.hellosWithout++;
    return own;
  }

  boolean isMute(Hello hello) {
    return at(hello.address()).hellosWithout >= HELLOS_OF_A_MUTE_NODE;
  }

  private Speaker at(String address) {
    if (byAddress.size() > KnownPeers.MOST_ADDRESSES) byAddress.pollFirstEntry();
    return byAddress.computeIfAbsent(address, first -> new Speaker());
  }
}
