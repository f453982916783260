package folkmoot.pow;

import folkmoot.node.plugin.Scenario;
import folkmoot.pow.chain.Chain;
import folkmoot.pow.chain.Ledger;
import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.BlockId;
import folkmoot.pow.rules.Hash;
import folkmoot.pow.rules.Header;
import folkmoot.pow.rules.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Checks the invariants of one simulation. It keeps its own copy of each chain and asks no rule.
 */
final class PowJudge {
  /** In the end the chains may differ in so many of their last blocks. */
  private static final int UNSETTLED_BLOCKS = 12;

  /** The pace is the average of so many last blocks. */
  private static final int PACE_BLOCKS = 48;

  private final Scenario.World world;
  private final int blockMillis;
  private final SortedMap<String, Copy> copies = new TreeMap<>();
  private final SortedSet<UUID> answered = new TreeSet<>();

  PowJudge(Scenario.World world, SortedMap<String, Integer> powers, int blockMillis) {
    this.world = world;
    this.blockMillis = blockMillis;
    powers.forEach((node, power) -> copies.put(node, new Copy(node, power)));
  }

  PowObserver observerOf(String node) {
    return copies.get(node);
  }

  void finish() {
    List<Copy> members = members();
    List<Block> longest =
        members.stream()
            .map(copy -> copy.blocks)
            .max(Comparator.comparingInt(List::size))
            .orElseThrow();
    BlockId settled = longest.get(Math.max(0, longest.size() - 1 - UNSETTLED_BLOCKS)).id();
    for (Copy copy : members) {
      copy.check(copy.has(settled), "common prefix", "lacks " + settled);
      for (UUID write : answered)
        copy.check(copy.heights.containsKey(write), "lost", "lacks the answered write " + write);
    }
    double pace =
        longest.stream()
            .skip(Math.max(0, longest.size() - PACE_BLOCKS))
            .mapToLong(block -> block.header().millis())
            .average()
            .orElseThrow();
    if (pace < blockMillis / 3.0 || pace > blockMillis * 3.0)
      world.violated("pace", "the last blocks took " + Math.round(pace) + " ms each");
  }

  private List<Copy> members() {
    return copies.values().stream().filter(copy -> !copy.blocks.isEmpty()).toList();
  }

  /** Follows one node through all its starts. */
  private final class Copy implements PowObserver {
    private final String node;
    private final int power;
    private final List<Block> blocks = new ArrayList<>();
    private final SortedMap<UUID, Integer> heights = new TreeMap<>();
    private final Set<Hash> everHad = new LinkedHashSet<>();

    /** Has a stack of values for each key. */
    private final SortedMap<String, Deque<byte[]>> values = new TreeMap<>();

    Copy(String node, int power) {
      this.node = node;
      this.power = power;
    }

    @Override
    public void opened(Chain chain) {
      if (blocks.isEmpty()) push(chain.blockAt(0));
      check(chain.tip().equals(tip()), "durability", "starts with another tip than it had");
    }

    @Override
    public void changed(Chain chain) {
      check(chain.tip().work() > tip().work(), "most work", "changes to a chain without more work");
      long fork = Math.min(chain.tip().height(), tip().height());
      while (!has(chain.blockAt(fork).id())) fork--;
      if (fork < tip().height())
        world.note(node + " undoes blocks " + (fork + 1) + " to " + tip().height());
      while (tip().height() > fork) pop();
      chain.blocksAfter(fork, Integer.MAX_VALUE).forEach(this::push);
      values.forEach((key, stack) -> {
        byte[] stored =
            chain.ledger().read(key, Long.MAX_VALUE).map(Ledger.Version::value).orElse(null);
        check(
            Arrays.equals(stored, stack.peek()), "state", "has not what its chain wrote to " + key);
      });
    }

    @Override
    public void confirmed(UUID write, int asked, double undoChance) {
      answered.add(write);
      int depth = blocks.size() - heights.getOrDefault(write, blocks.size());
      check(depth >= asked, "confirmations", "answers with " + depth + " of " + asked);
      if (depth == 0 || undoChance == 1) return;
      Hash block = blocks.get(heights.get(write)).id().hash();
      // A node must guess the power of a member that it has not heard, so it gets the lowest guess.
      int lead = 0;
      for (Copy copy : members())
        lead += copy.everHad.contains(block) ? copy.power : -Math.min(power, copy.power);
      check(
          lead > 0, "undo chance", "tells " + undoChance + " of a block that only a minority has");
    }

    private void push(Block block) {
      for (Write write : block.writes()) {
        check(heights.put(write.id(), blocks.size()) == null, "once", "has twice " + write.id());
        values.computeIfAbsent(write.key(), key -> new ArrayDeque<>()).push(write.value());
      }
      blocks.add(block);
      everHad.add(block.id().hash());
    }

    private void pop() {
      for (Write write : blocks.remove(blocks.size() - 1).writes()) {
        heights.remove(write.id());
        values.get(write.key()).pop();
      }
    }

    private Header tip() {
      return blocks.get(blocks.size() - 1).header();
    }

    private boolean has(BlockId id) {
      return id.height() < blocks.size() && blocks.get((int) id.height()).id().equals(id);
    }

    private void check(boolean holds, String invariant, String otherwise) {
      if (!holds) world.violated(invariant, node + " " + otherwise);
    }
  }
}
