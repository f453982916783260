package folkmoot.pow;

import folkmoot.pow.chain.Chain;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;

/** Declares the metrics of one group. */
record PowMeters(
    Gauge height,
    Gauge difficulty,
    Gauge pool,
    Counter mined,
    Counter reorganisations,
    Counter undoneBlocks,
    Counter invalid) {
  private static final String PREFIX = "folkmoot_pow_";

  static PowMeters of(Meters meters, String group) {
    MeterFamily family = MeterFamily.of(meters, PREFIX, "group", group);
    return new PowMeters(
        family.gauge("height", "Blocks in the chain."),
        family.gauge("difficulty", "Hashes that the last block takes on average."),
        family.gauge("pool_writes", "New writes that wait for a block."),
        family.counter("mined_blocks", "Blocks that this node has found."),
        family.counter("reorganisations", "Changes to another branch."),
        family.counter("undone_blocks", "Blocks that have left the chain."),
        family.counter(
            "invalid_messages", "Messages that were malformed or had an invalid block."));
  }

  static Counter hashes(Meters meters) {
    return MeterFamily.of(meters, PREFIX).counter("hashes", "Hashes that the miner has tried.");
  }

  void count(Chain.Added added) {
    if (added.isInvalid()) invalid.add(1);
    if (added.undoneBlocks() > 0) reorganisations.add(1);
    undoneBlocks.add(added.undoneBlocks());
  }
}
