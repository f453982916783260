package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.entity.AskedBundle;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.Stored;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Keeps the bundles of one type in their order, and decides when they get their entities. An entity
 * is in one turn at a time, either of its own or a joint one. Else each would undo the other.
 */
final class BundleQueue {
  /** Says what an entity does beside joint turns. */
  enum OwnWork {
    NONE,
    /** It is in a turn that will end soon, so bundles wait for it. */
    BRIEF,
    /** Bundles go on without it. */
    SLOW
  }

  /** Each turn holds its records and a transaction. */
  private static final int MAX_TURNS = 64;

  /** So a partition that does not answer leaves room for the others. */
  private static final int MAX_TURNS_OF_GROUP = 4;

  private final EntityNode node;
  private final Mailboxes mailboxes;
  private final Function<Mailbox.Address, OwnWork> ownWork;
  private final Deque<PendingBundle> waiting = new ArrayDeque<>();
  private final Set<Mailbox.Address> inJointTurn = new HashSet<>();

  /** A bundle waits for own turns, so none of its entities may begin another one. */
  private final Set<Mailbox.Address> reserved = new HashSet<>();

  /** Their handlers have outlasted a joint turn. */
  private final Set<Mailbox.Address> overrunning = new HashSet<>();

  private final Map<Mailbox.Address, Integer> commandsByEntity = new HashMap<>();
  private final Map<String, Integer> turnsByGroup = new HashMap<>();
  private int turns;

  BundleQueue(EntityNode node, Mailboxes mailboxes, Function<Mailbox.Address, OwnWork> ownWork) {
    this.node = node;
    this.mailboxes = mailboxes;
    this.ownWork = ownWork;
  }

  /** Adds a bundle, or refuses it whole. */
  void admit(ClientRequest request) {
    long id = request.requestId();
    if (mailboxes.isFull(request.group())) {
      request.replyTo().tell(Mailboxes.busy(id));
      return;
    }
    Optional<AskedBundle> asked =
        Stored.read(() -> AskedBundle.of((Operation.Ask) request.operation()))
            .filter(bundle -> bundle.commands().size() <= EntityLimits.TURN_COMMANDS);
    if (asked.isEmpty()) {
      request
          .replyTo()
          .tell(
              new ClientReply.Refused(
                  id, EntityRefusals.INVALID_COMMAND, "The bundle is malformed"));
      return;
    }
    PendingBundle bundle = PendingBundle.of(request, asked.get(), node.clock().nanos());
    // The commands of an entity that has too many are left out, so the others still run.
    bundle.entities().removeIf(each -> commandsByEntity.getOrDefault(each, 0) >= Mailbox.CAPACITY);
    if (bundle.entities().isEmpty()) {
      bundle.answer(Mailboxes::busy);
      return;
    }
    waiting.add(bundle);
    count(bundle, 1);
  }

  private void count(PendingBundle bundle, int sign) {
    bundle
        .commandsByEntity()
        .forEach((entity, commands) ->
            commandsByEntity.merge(
                entity, sign * commands, (old, more) -> old + more == 0 ? null : old + more));
    mailboxes.count(
        sign * bundle.asked().commands().size(),
        sign * bundle.asked().whole().message().body().length);
  }

  /** Tells whether an entity must not begin a turn of its own now. */
  boolean holds(Mailbox.Address address) {
    return inJointTurn.contains(address)
        || reserved.contains(address)
        || overrunning.contains(address);
  }

  boolean awaitsOwnTurns() {
    return !reserved.isEmpty();
  }

  boolean isIdle() {
    return waiting.isEmpty() && turns == 0;
  }

  /** Takes the bundles that can begin now, with at most one turn for each partition. */
  List<JointTurn.Take> next() {
    reserved.clear();
    if (waiting.isEmpty()) return List.of();
    Map<String, JointTurn.Take> takes = new LinkedHashMap<>();
    // A bundle that must wait is overtaken only by those that share no entity with it.
    Set<Mailbox.Address> awaited = new HashSet<>();
    for (Iterator<PendingBundle> all = waiting.iterator(); all.hasNext(); ) {
      PendingBundle bundle = all.next();
      String group = bundle.group();
      if (!takes.containsKey(group)
          && (turns + takes.size() >= MAX_TURNS
              || turnsByGroup.getOrDefault(group, 0) >= MAX_TURNS_OF_GROUP)) continue;
      boolean mayBegin =
          (!takes.containsKey(group) || mayJoin(takes.get(group), bundle))
              && bundle.entities().stream()
                  .noneMatch(each -> inJointTurn.contains(each) || awaited.contains(each));
      Optional<List<EntityId>> entities = mayBegin ? entitiesOf(bundle) : Optional.empty();
      if (entities.isEmpty()) {
        awaited.addAll(bundle.entities());
        continue;
      }

      JointTurn.Take take =
          takes.computeIfAbsent(
              group, first -> new JointTurn.Take(group, new ArrayList<>(), new LinkedHashSet<>()));
      take.bundles().add(bundle);
      take.entities().addAll(entities.get());
      all.remove();
    }
    for (JointTurn.Take take : takes.values()) {
      turns++;
      turnsByGroup.merge(take.group(), 1, Integer::sum);
      for (EntityId entity : take.entities())
        inJointTurn.add(new Mailbox.Address(take.group(), entity));
    }
    return List.copyOf(takes.values());
  }

  private boolean mayJoin(JointTurn.Take take, PendingBundle bundle) {
    int commands = bundle.asked().commands().size();
    for (PendingBundle other : take.bundles()) {
      if (!node.setup()
          .rules()
          .bundle()
          .mayShareTurn(bundle.asked().whole(), other.asked().whole())) return false;
      commands += other.asked().commands().size();
    }
    return commands <= EntityLimits.JOINT_TURN_COMMANDS;
  }

  /**
   * Returns the entities that a bundle gets, or reserves them if it must wait for their own turns.
   * While it waits for a joint turn it is not asked, so their own commands come first when that
   * ends.
   */
  private Optional<List<EntityId>> entitiesOf(PendingBundle bundle) {
    List<Mailbox.Address> wanted = new ArrayList<>();
    boolean mustWait = false;
    for (Mailbox.Address address : bundle.entities()) {
      OwnWork work = overrunning.contains(address) ? OwnWork.SLOW : ownWork.apply(address);
      if (work != OwnWork.SLOW) wanted.add(address);
      mustWait |= work == OwnWork.BRIEF;
    }
    if (!mustWait) return Optional.of(wanted.stream().map(Mailbox.Address::entity).toList());
    reserved.addAll(wanted);
    return Optional.empty();
  }

  void onEnded(JointTurn.Ended ended) {
    JointTurn.Take take = ended.take();
    turns--;
    turnsByGroup.compute(take.group(), (group, open) -> open == 1 ? null : open - 1);
    for (EntityId entity : take.entities())
      inJointTurn.remove(new Mailbox.Address(take.group(), entity));
    for (PendingBundle bundle : take.bundles()) count(bundle, -1);
    for (int index = ended.unanswered().size() - 1; index >= 0; index--) {
      waiting.addFirst(ended.unanswered().get(index));
      count(waiting.getFirst(), 1);
    }
  }

  void setOverrunning(Mailbox.Address address, boolean isOverrunning) {
    if (isOverrunning) overrunning.add(address);
    else overrunning.remove(address);
  }

  /** Refuses the bundles that have waited until their deadline. */
  void expire() {
    long now = node.clock().nanos();
    for (Iterator<PendingBundle> all = waiting.iterator(); all.hasNext(); ) {
      PendingBundle bundle = all.next();
      if (now - bundle.deadlineNanos() < 0) continue;
      all.remove();
      count(bundle, -1);
      bundle.answer(Mailboxes::busy);
    }
  }
}
