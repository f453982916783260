package folkmoot.pow;

import folkmoot.node.transport.Delivery;
import folkmoot.pow.chain.Chain;
import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.BlockId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Fetches a better chain from another member, one part at a time. An answer that has not come may
 * wait on a slow link, so a question is repeated after ever longer pauses, and any answer to it
 * counts.
 */
final class CatchUp {
  private static final long LEAST_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MOST_PAUSE_NANOS = Duration.ofSeconds(8).toNanos();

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
  private long pauseNanos = LEAST_PAUSE_NANOS;

  /** The questions from this number on ask for the same part. */
  private long firstNumber;

  private long firstAskedAtNanos;
  private boolean isWaiting;

  CatchUp(Member member, Chain chain, Peers peers) {
    this.member = member;
    this.chain = chain;
    this.peers = peers;
  }

  /** Asks a member that is ahead, unless an answer is still due. It stays with one that answers. */
  void fetchIfBehind() {
    if (isWaiting && member.nanos() - askedAtNanos < pauseNanos) return;
    List<String> ahead = peers.ahead();
    if (ahead.isEmpty()) {
      isWaiting = false;
      pauseNanos = LEAST_PAUSE_NANOS;
      return;
    }
    if (isWaiting || !ahead.contains(source))
      source = ahead.get((ahead.indexOf(source) + 1) % ahead.size());
    List<BlockId> locator = new ArrayList<>(chain.locator());
    cursor.ifPresent(locator::add);
    // The source goes on after the first block that it has, and the cursor may be an old one.
    locator.sort(Comparator.comparingLong(BlockId::height).reversed());
    peers.send(source, new Gossip.Fetch(++number, locator), Delivery.PLAIN);
    askedAtNanos = member.nanos();
    if (isWaiting) {
      pauseNanos = Math.min(2 * pauseNanos, MOST_PAUSE_NANOS);
    } else {
      firstNumber = number;
      firstAskedAtNanos = askedAtNanos;
    }
    isWaiting = true;
  }

  /** The link does not send a part again while it is on its way. */
  void answer(String node, Gossip.Fetch fetch) {
    List<Block> blocks =
        chain.blocksAfter(chain.sharedHeight(fetch.locator()), member.engine().partBytes());
    if (blocks.isEmpty()) return;
    peers.send(node, new Gossip.Fetched(fetch.number(), blocks), Delivery.once(blocks.get(0).id()));
  }

  /** Goes on after the last block of a part. A repeated part causes no further request. */
  void stored(String node, Gossip.Fetched part, BlockId last) {
    if (part.number() < firstNumber || part.number() > number) return;
    cursor = Optional.of(last);
    source = node;
    firstNumber = number + 1;
    long tookNanos = member.nanos() - firstAskedAtNanos;
    pauseNanos = Math.min(LEAST_PAUSE_NANOS + tookNanos, MOST_PAUSE_NANOS);
    isWaiting = false;
    fetchIfBehind();
  }
}
