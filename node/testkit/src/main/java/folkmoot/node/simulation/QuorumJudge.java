package folkmoot.node.simulation;

import folkmoot.node.quorum.QuorumObserver;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.quorum.Change;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.QuorumMessage;
import folkmoot.protocol.quorum.Writer;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks that no name stands for two writes that others have heard of. */
final class QuorumJudge implements QuorumObserver {
  private final ViolationLog log;
  private final QuorumObserver next;

  /** The latest write of each name that a replica has made. */
  private final SortedMap<Dot, String> made = new TreeMap<>();

  /** The write of each name that another member was told of. */
  private final SortedMap<Dot, String> told = new TreeMap<>();

  /** The name of each write, by its node, key and time. */
  private final SortedMap<String, Dot> names = new TreeMap<>();

  QuorumJudge(ViolationLog log, QuorumObserver next) {
    this.next = next;
    this.log = log;
  }

  @Override
  public void coordinated(Dot dot, String key, long timeMicros) {
    made.put(dot, key + " at " + timeMicros);
    names.put(dot.writer().nodeId() + " " + key + " " + timeMicros, dot);
    next.coordinated(dot, key, timeMicros);
  }

  Dot nameOf(String nodeId, String key, long timeMicros) {
    return names.get(nodeId + " " + key + " " + timeMicros);
  }

  @Override
  public void sent(Writer self, QuorumMessage message) {
    if (message instanceof QuorumMessage.Store store) store.changes().forEach(this::tell);
    if (message instanceof QuorumMessage.Writes sent) sent.changes().forEach(this::tell);
    if (message instanceof QuorumMessage.Keys sent) sent.changes().forEach(this::tell);
  }

  private void tell(Change change) {
    SortedSet<Dot> dots = new TreeSet<>(change.dots());
    switch (change.state()) {
      case Siblings siblings -> dots.addAll(siblings.versions().keySet());
      case KeyState.Fields fields -> dots.addAll(fields.writes().keySet());
      case Latest latest -> dots.add(latest.dot());
      case KeyState.Nothing _ -> {}
    }
    for (Dot dot : dots) {
      String write = made.get(dot);
      String before = told.putIfAbsent(dot, write);
      log.check(
          before == null || before.equals(write), "names: %s is %s and %s", dot, before, write);
    }
  }
}
