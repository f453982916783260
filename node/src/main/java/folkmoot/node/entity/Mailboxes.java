package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.StampRefusals;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keyed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Keeps the mailboxes of one type within their limits, and answers for the commands that leave
 * them.
 */
final class Mailboxes {
  private static final int MAX_BYTES = 16 << 20;
  private static final int MAX_REPETITIONS = 64;
  private static final int MAX_GIVEN_UP = 64;
  private static final long RETRY_AFTER_MILLIS = 100;
  private static final long OVERFULL_RETRY_MILLIS = 5000;

  private final EntityNode node;
  private final EntityCode<?, ?, ?> code;
  private final int maxCommands;
  private final Map<Mailbox.Address, Mailbox> byAddress = new LinkedHashMap<>();

  /**
   * The errors of the latest commands that were given up, by their keys: a repetition would cost
   * another thread.
   */
  private final Map<String, String> givenUp = new LinkedHashMap<>();

  private int commands;
  private int bytes;

  /**
   * Creates empty ones.
   *
   * @param maxCommands of clients, in all mailboxes
   */
  Mailboxes(EntityNode node, EntityCode<?, ?, ?> code, int maxCommands) {
    this.node = node;
    this.code = code;
    this.maxCommands = maxCommands;
  }

  Mailbox of(Mailbox.Address address) {
    return byAddress.computeIfAbsent(address, Mailbox::new);
  }

  Optional<Mailbox> find(Mailbox.Address address) {
    return Optional.ofNullable(byAddress.get(address));
  }

  /** Tells whether further commands of clients to a partition must be refused. */
  boolean isFull(String group) {
    return commands >= maxCommands || bytes >= MAX_BYTES || node.full().containsKey(group);
  }

  /** Counts commands of clients that have come or, if the numbers are negative, gone. */
  void count(int moreCommands, int moreBytes) {
    commands += moreCommands;
    bytes += moreBytes;
  }

  void forget(Mailbox empty) {
    byAddress.remove(empty.address, empty);
  }

  List<Mailbox> all() {
    return List.copyOf(byAddress.values());
  }

  int size() {
    return byAddress.size();
  }

  int commandsOfClients() {
    return commands;
  }

  /** Adds a command of a client, or refuses it. A repetition waits for the first attempt. */
  Mailbox admit(ClientRequest request) {
    Operation.Ask ask = (Operation.Ask) request.operation();
    Asked asked = Asked.of(ask);
    Mailbox mailbox = of(new Mailbox.Address(request.group(), asked.message().to()));

    Optional<Pending> earlier = mailbox.find(asked);
    boolean isBusy =
        earlier.isPresent()
            ? earlier.get().waiters() >= MAX_REPETITIONS
            : (isFull(request.group()) && !Repairs.isRepair(ask.command()))
                || mailbox.ofClients() >= Mailbox.CAPACITY;
    if (code.isInternal(ask.command())) {
      request
          .replyTo()
          .tell(
              new ClientReply.Refused(
                  request.requestId(),
                  EntityRefusals.INTERNAL_COMMAND,
                  "The command "
                      + ask.command()
                      + " of "
                      + code.name()
                      + " is internal: only timers, messages and answers may carry it"));
    } else if (isBusy) {
      request.replyTo().tell(busy(request.requestId()));
    } else if (earlier
        .map(first -> (Asked) first.input)
        .filter(first -> !isSame(asked, first.request(), () -> code.digestOfRetries(first)))
        .isPresent()) {
      request.replyTo().tell(reused(request.requestId(), mailbox));
    } else {
      earlier.orElseGet(() -> add(mailbox, asked)).await(request, node.clock().nanos());
    }
    return mailbox;
  }

  /**
   * A map or a set may have another order in each JVM, and another version may have more fields.
   */
  private boolean isSame(Asked asked, Digest request, Supplier<Optional<Digest>> sorted) {
    if (asked.request().equals(request)) return true;
    Optional<Digest> first = sorted.get();
    return (first.isPresent()
            && (first.equals(code.sharedDigest(asked)) || first.equals(code.sortedDigest(asked))))
        || Respelling.matches(code.type(), asked.message(), request, first);
  }

  private Pending add(Mailbox mailbox, Asked asked) {
    Pending pending = new Pending(asked);
    pending.failure = Optional.ofNullable(givenUp.get(asked.key()));
    mailbox.add(pending);
    count(1, asked.message().body().length);
    return pending;
  }

  /** Acts on what a turn has found out about a command. */
  void settle(Mailbox mailbox, Pending pending, Verdict verdict) {
    switch (verdict) {
      case Verdict.Failed failed -> {
        pending.failure = Optional.of(failed.error());
        givenUp.put(pending.input.key(), failed.error());
        if (givenUp.size() > MAX_GIVEN_UP) givenUp.remove(givenUp.keySet().iterator().next());
        pending.trust = Pending.Trust.TRUSTED;
      }
      case Verdict.Suspect suspect -> {
        pending.trust = Pending.Trust.SUSPECT;
        pending.knownAttempts = suspect.attempts();
      }
      case Verdict.Counted _ -> pending.trust = Pending.Trust.TRUSTED;
      case Verdict.Held held -> hold(mailbox, pending, held.reason());
      case Verdict.Decided _,
          Verdict.Gone _,
          Verdict.Invalid _,
          Verdict.Overfull _,
          Verdict.Forgotten _,
          Verdict.OutsideWindow _ -> {
        if (remove(mailbox, pending)) {
          pending.scheduler.ifPresentOrElse(
              scheduler ->
                  scheduler.tell(new EntityScheduler.Done((Due) pending.input, false, false)),
              () -> answer(mailbox, pending, verdict));
        }
      }
    }
  }

  private void answer(Mailbox mailbox, Pending pending, Verdict verdict) {
    switch (verdict) {
      case Verdict.Decided decided -> {
        Receipt receipt = decided.receipt();
        boolean isSame = isSame((Asked) pending.input, receipt.request(), receipt::sorted);
        pending.answer(id ->
            isSame
                ? new ClientReply.EntityAnswer(
                    id,
                    receipt.status(),
                    receipt.json(),
                    decided.isRepeated() && !pending.isUncertain,
                    decided.at(),
                    served(mailbox))
                : reused(id, mailbox));
      }
      case Verdict.OutsideWindow outside -> {
        boolean passesOn = node.setup().rules().turn().passesOnRefusal(pending.isUncertain);
        pending.answer(id -> {
          ClientReply.Conflict refusal = outside.refusal(id, served(mailbox));
          return passesOn ? refusal : StampRefusals.afterUnknownTry(refusal);
        });
      }
      case Verdict.Gone _,
          Verdict.Held _,
          Verdict.Forgotten _,
          Verdict.Failed _,
          Verdict.Suspect _,
          Verdict.Counted _ ->
          pending.answer(id -> forgotten(id, served(mailbox)));
      case Verdict.Overfull _ ->
          refuse(
              mailbox,
              pending,
              id -> new ClientReply.Overloaded(id, EntityRefusals.OVERFULL, OVERFULL_RETRY_MILLIS));
      case Verdict.Invalid invalid -> {
        if (node.hosts().hasNewer(mailbox.address.group(), code.name(), code.version())) {
          refuse(
              mailbox,
              pending,
              id ->
                  new ClientReply.Unavailable(
                      id,
                      EntityRefusals.noHost("this node has an older version of " + code.name()),
                      served(mailbox)));
        } else {
          String refusal =
              Repairs.isRepair(pending.input.message().command())
                  ? EntityRefusals.INVALID_STATE
                  : EntityRefusals.INVALID_COMMAND;
          refuse(mailbox, pending, id -> new ClientReply.Refused(id, refusal, invalid.error()));
        }
      }
    }
  }

  /** Sends a command away for now, and with a stored one all others of its queue. */
  void hold(Mailbox mailbox, Pending pending, String reason) {
    if (!remove(mailbox, pending)) return;
    if (pending.scheduler.isEmpty()) {
      refuse(mailbox, pending, id -> new ClientReply.Unavailable(id, reason, served(mailbox)));
      return;
    }
    ActorRef<EntityScheduler.Command> scheduler = pending.scheduler.get();
    boolean needsNewerCode = EntityRefusals.isForNewerCode(reason);
    scheduler.tell(new EntityScheduler.Done((Due) pending.input, true, needsNewerCode));
    for (Pending later : mailbox.waiting())
      if (later.scheduler.equals(pending.scheduler) && remove(mailbox, later))
        scheduler.tell(new EntityScheduler.Done((Due) later.input, true, needsNewerCode));
  }

  /** Refuses the commands that have waited until their deadline. */
  void expire(Mailbox mailbox) {
    long now = node.clock().nanos();
    for (Pending pending : mailbox.waiting())
      if (pending.isOverdue(now) && remove(mailbox, pending))
        refuse(mailbox, pending, Mailboxes::busy);
  }

  private void refuse(Mailbox mailbox, Pending pending, LongFunction<ClientReply> notApplied) {
    pending.answer(pending.isUncertain ? id -> unknown(id, served(mailbox)) : notApplied);
  }

  private boolean remove(Mailbox mailbox, Pending pending) {
    if (!mailbox.remove(pending)) return false;
    if (pending.scheduler.isEmpty()) count(-1, -pending.input.message().body().length);
    return true;
  }

  static ClientReply busy(long requestId) {
    return new ClientReply.Overloaded(requestId, EntityRefusals.BUSY, RETRY_AFTER_MILLIS);
  }

  private ClientReply reused(long requestId, Mailbox mailbox) {
    return reused(requestId, served(mailbox));
  }

  static ClientReply reused(long requestId, ClientReply.Served served) {
    return new ClientReply.Conflict(
        requestId,
        "idempotency_key_reused",
        "This Idempotency-Key was used for another request",
        served);
  }

  static ClientReply forgotten(long requestId, ClientReply.Served served) {
    return new ClientReply.Conflict(
        requestId,
        Keyed.FORGOTTEN,
        "The first attempt is older than half of remember, or the clocks of the nodes differ by"
            + " that much",
        served);
  }

  static ClientReply unknown(long requestId, ClientReply.Served served) {
    return new ClientReply.Unknown(
        requestId, "The turn of the entity may yet be committed", served);
  }

  private ClientReply.Served served(Mailbox mailbox) {
    return node.served(mailbox.address.group());
  }
}
