package folkmoot.pow;

import folkmoot.pow.chain.Chain;
import java.util.UUID;

/** Lets the simulation watch a replica. */
interface PowObserver {
  PowObserver NONE = new PowObserver() {};

  /** The replica has read its chain from the disk. */
  default void opened(Chain chain) {}

  /** The chain has another tip on the disk. */
  default void changed(Chain chain) {}

  /** The replica answers a client that this write has the confirmations that it asked for. */
  default void confirmed(UUID write, int asked, double undoChance) {}
}
