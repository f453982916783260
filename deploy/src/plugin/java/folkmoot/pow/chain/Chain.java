package folkmoot.pow.chain;

import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.BlockId;
import folkmoot.pow.rules.Hash;
import folkmoot.pow.rules.Header;
import folkmoot.pow.rules.PowRules;
import folkmoot.pow.rules.Write;
import folkmoot.protocol.ByteWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Stores all valid blocks and follows the branch with the most work.
 *
 * <p>Every commit leaves a whole chain with its ledger on the disk, so a restart replays nothing. A
 * crash within a long reorganisation leaves a chain with less work, and the member catches up
 * again.
 *
 * <pre>
 * 'b' hash     Block of any branch
 * 'h' height   BlockId in the chain
 * 't'          Header of the tip, the last block of the chain
 * </pre>
 */
public final class Chain {
  /** A long reorganisation commits in parts of about this size. */
  private static final int COMMIT_BYTES = 1 << 20;

  /**
   * Tells what became of some blocks.
   *
   * @param last the last of them that is stored now
   * @param isInvalid whether one broke the rules
   * @param undoneBlocks how many blocks have left the chain
   */
  public record Added(Optional<BlockId> last, boolean isInvalid, long undoneBlocks) {}

  private final Table table;
  private final Block genesis;
  private final long blockMillis;
  private final PowRules rules;
  private final Ledger ledger;

  public Chain(Table table, Block genesis, long blockMillis, PowRules rules) {
    this.table = table;
    this.genesis = genesis;
    this.blockMillis = blockMillis;
    this.rules = rules;
    this.ledger = new Ledger(table, rules);
  }

  public Ledger ledger() {
    return ledger;
  }

  public Header tip() {
    return table.get(table.key('t'), Header::read).orElse(genesis.header());
  }

  /** Returns the block to mine next. */
  public Block candidate(List<Write> writes) {
    Header tip = tip();
    return Block.candidate(tip, rules.difficulty().next(tip, blockMillis), writes);
  }

  /**
   * Stores blocks up to the first that is invalid or has no known parent, and follows them if they
   * have more work. All is durable when this returns.
   */
  public Added add(List<Block> blocks) {
    Optional<Block> last = Optional.empty();
    boolean isInvalid = false;
    for (Block block : blocks) {
      Optional<Header> parent = find(block.header().parent()).map(Block::header);
      if (parent.isEmpty()) break;
      long difficulty = rules.difficulty().next(parent.get(), blockMillis);
      isInvalid = !rules.validity().isValid(block, parent.get(), difficulty);
      if (isInvalid) break;
      Hash hash = block.header().hash();
      if (find(hash).isEmpty()) table.put(blockKey(hash), block::writeTo);
      last = Optional.of(block);
    }
    boolean isBetter = last.isPresent() && rules.fork().prefers(last.get().header(), tip());
    long undone = isBetter ? follow(last.get()) : 0;
    table.commit();
    return new Added(last.map(Block::id), isInvalid, undone);
  }

  /** Undoes the chain down to the fork, applies the other branch, and returns how deep it went. */
  private long follow(Block newTip) {
    Deque<Hash> branch = new ArrayDeque<>();
    Block fork = newTip;
    for (; !contains(fork.id()); fork = parentOf(fork)) branch.push(fork.header().hash());

    long depth = tip().height() - fork.header().height();
    for (long undone = 0; undone < depth; undone++) {
      Block block = blockAt(tip().height());
      ledger.undo(block);
      table.delete(heightKey(block.header().height()));
      setTip(parentOf(block));
    }
    for (Hash hash : branch) {
      Block block = find(hash).orElseThrow();
      ledger.apply(block);
      table.put(heightKey(block.header().height()), block.id()::writeTo);
      setTip(block);
    }
    return depth;
  }

  private void setTip(Block block) {
    table.put(table.key('t'), block.header()::writeTo);
    if (table.uncommittedBytes() >= COMMIT_BYTES) table.commit();
  }

  /** Describes the chain by a few blocks: the tip, then 1, 2, 4, 8 and so on below it. */
  public List<BlockId> locator() {
    List<BlockId> locator = new ArrayList<>();
    long height = tip().height();
    for (long below = 0; below < height; below = Math.max(1, 2 * below))
      locator.add(idAt(height - below).orElseThrow());
    return locator;
  }

  /** Returns a height up to which this chain is the same as the one of this locator. */
  public long sharedHeight(List<BlockId> locator) {
    return locator.stream().filter(this::contains).findFirst().map(BlockId::height).orElse(0L);
  }

  /** Returns the blocks above this height, until they have at least so many bytes. */
  public List<Block> blocksAfter(long height, int bytes) {
    List<Block> blocks = new ArrayList<>();
    long end = tip().height();
    int size = 0;
    for (long next = height + 1; next <= end && size < bytes; next++) {
      Block block = blockAt(next);
      blocks.add(block);
      size += block.size();
    }
    return blocks;
  }

  public Block blockAt(long height) {
    return find(idAt(height).orElseThrow().hash()).orElseThrow();
  }

  private boolean contains(BlockId id) {
    return idAt(id.height()).equals(Optional.of(id));
  }

  private Optional<BlockId> idAt(long height) {
    return height == 0 ? Optional.of(genesis.id()) : table.get(heightKey(height), BlockId::read);
  }

  private Block parentOf(Block block) {
    return find(block.header().parent()).orElseThrow();
  }

  private Optional<Block> find(Hash hash) {
    return table
        .get(blockKey(hash), Block::read)
        .or(() -> Optional.of(genesis).filter(first -> first.id().hash().equals(hash)));
  }

  private ByteWriter blockKey(Hash hash) {
    return table.key('b').fixed(hash.bytes());
  }

  private ByteWriter heightKey(long height) {
    return table.key('h').bits(height);
  }
}
