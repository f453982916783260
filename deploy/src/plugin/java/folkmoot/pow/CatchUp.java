package folkmoot.pow;

import folkmoot.pow.chain.Chain;
import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.BlockId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Fetches a better chain from another member, one part at a time. */
final class CatchUp {
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();

  private final Member member;
  private final Chain chain;
  private final Peers peers;

  /**
   * The last block fetched. A branch may take many parts before it has more work than the chain.
   */
  private Optional<BlockId> cursor = Optional.empty();

  private String source = "";
  private long number;
  private long askedAtNanos;
  private boolean isWaiting;

  CatchUp(Member member, Chain chain, Peers peers) {
    this.member = member;
    this.chain = chain;
    this.peers = peers;
  }

  /** Asks a member that is ahead, unless an answer is still due. It stays with one that answers. */
  void fetchIfBehind() {
    if (isWaiting && member.nanos() - askedAtNanos < TIMEOUT_NANOS) return;
    List<String> ahead = peers.ahead();
    if (ahead.isEmpty()) {
      cursor = Optional.empty();
      return;
    }
    if (isWaiting || !ahead.contains(source))
      source = ahead.get((ahead.indexOf(source) + 1) % ahead.size());
    List<BlockId> locator = new ArrayList<>(chain.locator());
    cursor.ifPresent(last -> locator.add(0, last));
    peers.send(source, new Gossip.Fetch(++number, locator));
    askedAtNanos = member.nanos();
    isWaiting = true;
  }

  void answer(String node, Gossip.Fetch fetch) {
    List<Block> blocks =
        chain.blocksAfter(chain.sharedHeight(fetch.locator()), member.engine().partBytes());
    peers.send(node, new Gossip.Fetched(fetch.number(), blocks));
  }

  /** Goes on after the last block of a part. A late or repeated part causes no further request. */
  void stored(Gossip.Fetched part, BlockId last) {
    cursor = Optional.of(last);
    if (part.number() != number) return;
    isWaiting = false;
    fetchIfBehind();
  }
}
