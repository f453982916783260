package folkmoot.node.membership;

import folkmoot.node.catalog.FormatUpgrade;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.membership.BootstrapRule;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.InitialMembers;
import folkmoot.protocol.membership.KnownPeers;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.membership.Successions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Finds the other nodes, and founds a cluster with them or joins theirs. It sends and answers Hello
 * messages as long as the node runs, so that nodes that were restarted, moved or lost their disk
 * are found again, and closed connections are opened again.
 *
 * <p>{@link BootstrapRule} decides when this node may found or join a cluster, and {@link
 * KnownPeers} which nodes it accepts. If the disk fails, this actor fails, and with it the node.
 */
public final class Bootstrap {
  /** What it is told. */
  public sealed interface Command {}

  /** This node is in the Pekko Cluster of this epoch now; said on with every Hello. */
  public record InFormation(long epoch) implements Command {}

  /**
   * What this node knows of disks that are gone; said on with every Hello, and who is on one of
   * them is not heard.
   */
  public record Knows(Successions successions) implements Command {}

  /** The catalog names these members. */
  public record Members(NodeRoster roster) implements Command {}

  /** The process of another node has ended. */
  public record PeerDown(String nodeId) implements Command {}

  /** This node has news that must not wait for its next Hello. */
  public record Announce() implements Command {}

  private record Heard(Transport.Received received) implements Command {}

  private record Peer(Hello hello, Speaks speaks) {}

  private record SayHello() implements Command {}

  /** What its parent is told. */
  public sealed interface Outcome {}

  /** This node began a cluster, as a voter, and its disk knows; once in the life of a disk. */
  public record Founded(InitialMembers founding) implements Outcome {}

  /**
   * This node belongs to a cluster that was there before, and its disk knows; instead of {@link
   * Founded}, once in each start.
   *
   * @param asVoter false if this disk is none of the founders': the node observes
   */
  public record Joined(InitialMembers founding, boolean asVoter) implements Outcome {}

  /** Not yet in a cluster; told when the reason, one sentence for a human, changes. */
  public record Waiting(String reason) implements Outcome {}

  /**
   * Another node, of this cluster or of none yet, said Hello.
   *
   * @param news true if it did so for the first time, or says that it was started again or wiped,
   *     that it joined a cluster or that it is in a newer formation; else it is merely still there
   */
  public record PeerSeen(Hello hello, Speaks speaks, boolean news) implements Outcome {}

  /**
   * A node that was seen is forgotten: its disk is gone, or it is no member and has fallen silent.
   */
  public record PeerGone(String nodeId) implements Outcome {}

  /** These are the members now; never before {@link Founded} or {@link Joined}. */
  public record MembersChanged(NodeRoster roster) implements Outcome {}

  /** A node said Hello that is on another disk than it was said to be on: it is not heard. */
  public record PeerRefused(Hello hello, Speaks speaks) implements Outcome {}

  /**
   * A member is not heard, since its release or its pin is too old for this node.
   *
   * @param reason one sentence for a human
   */
  public record MemberTooOld(String reason) implements Outcome {}

  /**
   * This node was removed, was assigned another disk, or runs on an old copy of its disk: it may
   * not go on.
   *
   * @param reason one sentence for a human
   */
  public record NotTheDisk(String reason) implements Outcome {}

  /**
   * This node has founded a cluster alone, but is a member of another one. It must put its data
   * aside and join that one.
   *
   * @param addresses of the members of that cluster
   */
  public record BelongsElsewhere(SortedSet<String> addresses) implements Outcome {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final BootstrapSettings settings;
  private final Identity identity;
  private final ActorRef<Transport.Command> transport;
  private final HelloSender hellos;
  private final HelloTurns turns;
  private final HelloFilter filter;
  private final Introductions introductions = new Introductions();
  private final BootstrapRule rule;
  private final ActorRef<? super Outcome> parent;
  private KnownPeers knownPeers = KnownPeers.NONE;

  private final AddressBook book;

  /** The nodes of which the parent was told, by node id. */
  private final SortedMap<String, Peer> seen = new TreeMap<>();

  private String reason = "";

  private Bootstrap(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      BootstrapSettings settings,
      Identity identity,
      ActorRef<Transport.Command> transport,
      BootstrapRule rule,
      HelloTurns turns,
      Executor rosterWrites,
      ActorRef<? super Outcome> parent) {
    this.turns = turns;
    this.context = context;
    context.setLoggerName(Bootstrap.class);
    this.timers = timers;
    this.settings = settings;
    this.book = new AddressBook(settings, identity, rosterWrites);
    this.identity = identity;
    this.transport = transport;
    this.hellos = new HelloSender(settings, identity, book, transport);
    this.filter = new HelloFilter(context, book, identity);
    this.rule = rule;
    this.parent = parent;
  }

  /**
   * Returns the actor for one start of a node.
   *
   * @param identity opened for this incarnation, and from now on written by this actor only
   * @param rosterWrites runs one task after the other, on a thread that may wait for the disk
   */
  public static Behavior<Command> create(
      BootstrapSettings settings,
      Identity identity,
      ActorRef<Transport.Command> transport,
      BootstrapRule rule,
      HelloTurns turns,
      Executor rosterWrites,
      ActorRef<? super Outcome> parent) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            new Bootstrap(
                    context,
                    timers,
                    settings,
                    identity,
                    transport,
                    rule,
                    turns,
                    rosterWrites,
                    parent)
                .start()));
  }

  private Behavior<Command> start() {
    ActorRef<Transport.Received> heard =
        context.messageAdapter(Transport.Received.class, Heard::new);
    transport.tell(new Transport.Register(Speaks.CHANNEL, heard));
    transport.tell(new Transport.Register(Hello.CHANNEL, heard));
    repeatHello(settings.helloWhileAlone());
    if (book.disks().decisions() > 0) transport.tell(new Transport.Admit(book.disks()));
    if (identity.founding().isPresent()) stopOnAnotherDisk();
    Behavior<Command> first = decide(alone());
    hellos.sendToAll(knownPeers, false);
    return first;
  }

  private Behavior<Command> alone() {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Heard heard -> hear(heard.received(), this::hearAlone);
          case SayHello hello -> sayHello(hello);
          case Announce _ -> onAnnounce();
          case InFormation formation -> enterFormation(formation);
          case Knows knows -> know(knows);
          case Members _, PeerDown _ -> Behaviors.unhandled();
        });
  }

  private Behavior<Command> settled(InitialMembers founding) {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Heard heard -> hear(heard.received(), peer -> hearSettled(peer, founding));
          case Members members -> onMembers(members);
          case PeerDown down -> onPeerDown(down);
          case SayHello hello -> sayHello(hello);
          case Announce _ -> onAnnounce();
          case InFormation formation -> enterFormation(formation);
          case Knows knows -> know(knows);
        });
  }

  private Behavior<Command> hear(
      Transport.Received received, Function<Peer, Behavior<Command>> then) throws IOException {
    switch (received.message()) {
      case Speaks speaks when speaks.heard().filter(identity.start()::isOutdatedBy).isPresent() -> {
        parent.tell(new NotTheDisk(identity.markAsOldCopy()));
        return Behaviors.ignore();
      }
      case Speaks speaks -> introductions.onSpeaks(received.fromAddress(), speaks);
      case Hello hello -> {
        if (!hello.address().equals(settings.address()))
          return admitted(hello).map(then).orElse(Behaviors.same());
      }
      // Another cluster sends to this address. Its answer tells whether it means this node.
      default -> hellos.ask(received.fromAddress(), knownPeers);
    }
    return Behaviors.same();
  }

  /** A node that is not admitted gets no address, so only greetings are sent to it. */
  private Optional<Peer> admitted(Hello hello) {
    Optional<Speaks> speaks = introductions.onHello(hello);
    Optional<String> objection = FormatUpgrade.objection(hello.self().nodeId(), speaks);
    if (objection.isEmpty()) return speaks.map(said -> new Peer(hello, said));
    if (speaks.isEmpty() && !introductions.isMute(hello)) return Optional.empty();
    filter.warnOnce(hello.address() + " is not heard: " + objection.get());
    if (identity.founding().isEmpty()) await(objection.get());
    else if (filter.isOfOwnCluster(hello) && book.roster().members().containsKey(hello.self()))
      parent.tell(new MemberTooOld(objection.get()));
    if (knownPeers.latest().containsKey(hello.address()))
      transport.tell(new Transport.Close(hello.address()));
    knownPeers = knownPeers.withoutAddresses(hello.address()::equals);
    forget(other -> other.address().equals(hello.address()));
    return Optional.empty();
  }

  private Behavior<Command> hearAlone(Peer peer) {
    Hello hello = peer.hello();
    if (!isOnItsDisk(peer) || !knownPeers.counts(hello)) return Behaviors.same();
    boolean news = remember(hello);
    // A disk that waits to be admitted has ignored the answers of the other members.
    boolean hasWaited = book.disks().say(identity.voter());
    Behavior<Command> next = decide(Behaviors.same());
    if (BootstrapRule.objection(book.localNode(), knownPeers, hello).isEmpty()) see(peer, news);
    hellos.sendToNew(knownPeers);
    if (news || next != Behaviors.<Command>same()) hellos.sendToAll(knownPeers, !hasWaited);
    hellos.answer(hello, knownPeers);
    return next;
  }

  private Behavior<Command> hearSettled(Peer peer, InitialMembers founding) {
    Hello hello = peer.hello();
    if (!hello.founding().equals(identity.founding())
        && rule.yields(book.localNode(), book.roster(), hello)) {
      parent.tell(new BelongsElsewhere(hello.peers()));
      return Behaviors.ignore();
    }
    if (!isOnItsDisk(peer) || !knownPeers.counts(hello)) return Behaviors.same();
    if (filter.belongsHere(hello, founding, knownPeers)) see(peer, remember(hello));
    hellos.sendToNew(knownPeers);
    hellos.answer(hello, knownPeers);
    return Behaviors.same();
  }

  /**
   * Both sides look: who was lost and comes back is not heard by those who know of it, and learns
   * it from them. One that belongs to no cluster yet waits until it is said to be the disk.
   */
  private boolean isOnItsDisk(Peer peer) {
    Hello hello = peer.hello();
    if (filter.isOfOwnCluster(hello)) learn(hello.successions().disks());
    else if (hello.founding().isPresent()) return true;
    Optional<String> ownObjection = book.disks().objectionTo(identity.voter());
    if (identity.founding().isEmpty()) ownObjection.ifPresent(why -> awaitAdmission(why, hello));
    Optional<String> objection = filter.objectionToDisk(hello);
    objection.ifPresent(why -> refuse(peer, why));
    boolean isHeard = ownObjection.isEmpty() && objection.isEmpty();
    if (!isHeard) hellos.answer(hello, knownPeers);
    return isHeard;
  }

  /** All members must hear this disk, because an operator may ask any of them to admit it. */
  private void awaitAdmission(String why, Hello hello) {
    String nodeId = identity.voter().nodeId();
    await(
        why
            + "; "
            + (book.disks().isRemoved(nodeId)
                ? Admission.howToAdd(nodeId)
                : Admission.howToReplace(nodeId)));
    book.heard(hello);
    hellos.sendToNew(knownPeers);
  }

  /** While a node answers on its own disk, no other disk is offered as its replacement. */
  private void refuse(Peer peer, String why) {
    Hello hello = peer.hello();
    filter.warnOnce(hello.address() + " is not heard: " + why);
    boolean isTaken =
        hello.self().nodeId().equals(identity.voter().nodeId())
            || !knownPeers.namesakeOf(hello).isEmpty();
    if (!isTaken) parent.tell(new PeerRefused(hello, peer.speaks()));
  }

  private void learn(DiskAssignments said) {
    if (!book.learn(said)) return;
    transport.tell(new Transport.Admit(said));
    // Before anybody is forgotten: a removed node learns of its removal by this.
    if (identity.founding().isPresent()) hellos.sendToAll(knownPeers, true);
    knownPeers = knownPeers.without(said);
    forget(hello -> said.objectionTo(hello.self()).isPresent());
    if (identity.founding().isPresent()) stopOnAnotherDisk();
  }

  private void stopOnAnotherDisk() {
    String remedy =
        book.disks().isRemoved(identity.voter().nodeId())
            ? ": to add it again, start it with JOIN and an empty data folder"
            : ": start it on that one, or on an empty one";
    book.disks()
        .objectionTo(identity.voter())
        .ifPresent(why -> parent.tell(new NotTheDisk(why + remedy)));
  }

  private Behavior<Command> know(Knows known) {
    learn(known.successions().disks());
    return Behaviors.same();
  }

  private Behavior<Command> onMembers(Members members) {
    if (book.learn(members.roster())) {
      parent.tell(new MembersChanged(book.roster()));
      hellos.sendToNew(knownPeers);
    }
    return Behaviors.same();
  }

  private Behavior<Command> onPeerDown(PeerDown down) {
    turns.onPeerDown(down.nodeId());
    return Behaviors.same();
  }

  private void forget(Predicate<Hello> isGone) {
    for (Hello hello : seen.values().stream().map(Peer::hello).filter(isGone).toList()) {
      String nodeId = hello.self().nodeId();
      seen.remove(nodeId);
      parent.tell(new PeerGone(nodeId));
    }
  }

  private boolean remember(Hello hello) {
    turns.onHello(hello.self().nodeId());
    boolean news = knownPeers.isNews(hello);
    knownPeers = knownPeers.hear(hello);
    return news;
  }

  private void see(Peer peer, boolean news) {
    Hello hello = peer.hello();
    if (hello.founding().isEmpty() || filter.isOfOwnCluster(hello)) book.heard(hello);
    seen.put(hello.self().nodeId(), peer);
    if (news) transport.tell(new Transport.Bind(hello.self().nodeId(), hello.address()));
    parent.tell(new PeerSeen(hello, peer.speaks(), news));
  }

  private Behavior<Command> decide(Behavior<Command> otherwise) {
    BootstrapRule.Decision decision = rule.decide(book.localNode(), knownPeers);
    return switch (decision) {
      case BootstrapRule.Found found -> {
        settle(found.founding());
        parent.tell(new Founded(found.founding()));
        yield settled(found.founding());
      }
      case BootstrapRule.Join join -> {
        settle(join.founding());
        parent.tell(new Joined(join.founding(), join.asVoter()));
        if (book.roster().isFromCatalog()) parent.tell(new MembersChanged(book.roster()));
        yield settled(join.founding());
      }
      case BootstrapRule.Wait wait -> {
        // A disk that waits to be admitted has said so, and hears none of its configured peers.
        if (reason.isEmpty() || book.disks().objectionTo(identity.voter()).isEmpty())
          await(wait.reason());
        yield otherwise;
      }
    };
  }

  /** Durable first; and the links know before anyone is told who might send over them. */
  private void settle(InitialMembers founding) {
    try {
      identity.belongTo(founding);
    } catch (IOException failed) {
      throw new UncheckedIOException("the founding could not be written", failed);
    }
    book.learn(NodeRoster.ofFounders(founding.voters()));
    context.getLog().info("{} belongs to cluster {}", identity.voter(), founding.clusterId());
    transport.tell(new Transport.Join(founding.clusterId()));
    repeatHello(settings.helloWhenSettled());
  }

  private void await(String newReason) {
    if (newReason.equals(reason)) return;
    reason = newReason;
    context.getLog().info("not in a cluster yet: {}", reason);
    parent.tell(new Waiting(reason));
  }

  private Behavior<Command> enterFormation(InFormation formation) {
    if (hellos.setFormation(formation.epoch())) hellos.sendToAll(knownPeers, true);
    return Behaviors.same();
  }

  private Behavior<Command> onAnnounce() {
    hellos.sendToAll(knownPeers, true);
    return Behaviors.same();
  }

  private Behavior<Command> sayHello(SayHello tick) {
    book.nextRound();
    if (identity.founding().isPresent()) {
      knownPeers = knownPeers.withoutAddresses(book::isSilent);
      forget(hello ->
          !book.roster().has(hello.self().nodeId())
              && !hello.equals(knownPeers.latest().get(hello.address())));
    }
    List<Hello> confirmed =
        turns.confirmed(
            seen.values().stream().map(Peer::hello).filter(filter::isOfOwnCluster).toList());
    confirmed.forEach(hello -> see(seen.get(hello.self().nodeId()), false));
    hellos.sendRound(knownPeers, turns, confirmed);
    hellos.closeIdleLinks();
    return Behaviors.same();
  }

  private void repeatHello(Duration pause) {
    timers.startTimerWithFixedDelay(SayHello.class, new SayHello(), pause);
  }
}
