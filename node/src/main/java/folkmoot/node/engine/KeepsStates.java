package folkmoot.node.engine;

import java.util.Collection;

/** An engine that learns of all its groups before it opens them, to create their states at once. */
public interface KeepsStates {
  /** Begins to create the states with these storage names. It must not wait for the disk. */
  void prepare(Collection<String> storages);
}
