package folkmoot.node.pbft;

import folkmoot.node.transport.Transport;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.SignedMessage;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;

/**
 * Verifies the messages that come from one node, in their order, and hands on the authentic ones.
 * Verifying takes longer than all else that a replica does, so each sender has a verifier of its
 * own.
 */
final class MessageVerifier {
  private final String group;
  private final PublicKeys keys;
  private final MessageChecks checks;
  private final SettledVotes settledVotes;
  private final PbftObserver observer;
  private final Logger log;
  private boolean hasWarned;

  private MessageVerifier(
      String group,
      PublicKeys keys,
      MessageChecks checks,
      SettledVotes settledVotes,
      PbftObserver observer,
      Logger log) {
    this.group = group;
    this.keys = keys;
    this.checks = checks;
    this.settledVotes = settledVotes;
    this.observer = observer;
    this.log = log;
  }

  /** Starts the verifiers of a replica, and has its messages sent to them. */
  static void listen(
      ActorContext<PbftReplica.Command> replica,
      PbftReplica.Dependencies dependencies,
      ReplicaParts parts) {
    PublicKeys keys = dependencies.keys();
    MessageChecks checks = new MessageChecks(parts.members(), parts.roster(), parts.rules(), keys);
    Function<Consumer<SignedMessage>, Behavior<SignedMessage>> verifier =
        taken ->
            create(
                taken,
                parts.epoch().name(),
                keys,
                checks,
                parts.settledVotes(),
                replica.getSelf(),
                parts.observer());
    HeldBytes.Account unverified = dependencies.memory().unverified();
    ActorRef<Transport.Received> verifiers =
        replica.spawn(pool(verifier, unverified, dependencies.crypto()), "verifiers");
    dependencies
        .transport()
        .tell(new Transport.Register(SignedMessage.channelOfReplica(parts.group()), verifiers));
  }

  /**
   * Gives the messages from each node to a verifier of that node, unless too many of them wait.
   *
   * @param crypto where the verifiers run
   */
  static Behavior<Transport.Received> pool(
      Function<Consumer<SignedMessage>, Behavior<SignedMessage>> verifier,
      HeldBytes.Account unverified,
      Props crypto) {
    return Behaviors.setup(context -> {
      SortedMap<String, ActorRef<SignedMessage>> verifiers = new TreeMap<>();
      return Behaviors.receiveMessage(received -> {
        if (received.message() instanceof SignedMessage message
            && unverified.tryAdd(received.fromNode(), sizeOf(message)))
          verifiers
              .computeIfAbsent(
                  received.fromNode(),
                  node ->
                      context.spawn(
                          verifier.apply(taken -> unverified.remove(node, sizeOf(taken))),
                          "verifier-" + (verifiers.size() + 1),
                          crypto))
              .tell(message);
        return Behaviors.same();
      });
    });
  }

  private static long sizeOf(SignedMessage wire) {
    return (long) ReplicaMemory.HEAD_BYTES
        + wire.message().length
        + wire.signature().length
        + wire.attachment().length;
  }

  /**
   * @param taken is told each message that has left the mailbox
   * @param replica gets the messages that prove what they say
   * @param observer is told who has signed another one
   */
  private static Behavior<SignedMessage> create(
      Consumer<SignedMessage> taken,
      String group,
      PublicKeys keys,
      MessageChecks checks,
      SettledVotes settledVotes,
      ActorRef<PbftReplica.Command> replica,
      PbftObserver observer) {
    return Behaviors.setup(context -> {
      MessageVerifier verifier =
          new MessageVerifier(group, keys, checks, settledVotes, observer, context.getLog());
      return Behaviors.receiveMessage(message -> {
        taken.accept(message);
        verifier
            .verify(message)
            .ifPresent(
                signed -> replica.tell(new PbftReplica.Received(signed, message.attachment())));
        return Behaviors.same();
      });
    });
  }

  /** Warns once: a faulty node can send any number of these. */
  private void refuse(String signer, String what) {
    observer.refused(signer);
    if (hasWarned) log.debug("{}: {} {}", group, signer, what);
    else log.warn("{}: {} {}; more of these are logged at the level debug", group, signer, what);
    hasWarned = true;
  }

  private boolean isSettled(SignedMessage wire) {
    try {
      return wire.attachment().length == 0
          && settledVotes.hasSettled(MessageCodec.decode(group, wire.message()));
    } catch (RuntimeException unreadable) {
      return false;
    }
  }

  private Optional<Signed<?>> verify(SignedMessage wire) {
    // Correct nodes send messages of other epochs while their catalogs differ.
    if (!MessageCodec.isOf(group, wire.message()) || isSettled(wire)) return Optional.empty();
    if (!keys.verify(wire.signer(), wire.message(), wire.signature())) {
      log.debug("{}: a message that {} has not signed", group, wire.signer());
      return Optional.empty();
    }
    try {
      PbftMessage message = MessageCodec.decode(group, wire.message());
      Signed<?> signed = new Signed<>(wire.signer(), message, wire.signature());
      if (!checks.isHeard(signed)) return Optional.empty();
      if (checks.isSound(signed, wire.attachment())) return Optional.of(signed);
      refuse(wire.signer(), "proves nothing by " + message);
    } catch (RuntimeException unreadable) {
      // A faulty node can sign any bytes.
      refuse(wire.signer(), "has signed no message: " + unreadable);
    }
    return Optional.empty();
  }
}
