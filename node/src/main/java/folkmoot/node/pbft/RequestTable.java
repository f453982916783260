package folkmoot.node.pbft;

import folkmoot.protocol.once.OutcomeCodec;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.Signed;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The requests that a member knows of: those that are not executed yet, by their age, and the
 * latest replies, which are sent again to a client that repeats its request.
 */
final class RequestTable {
  /** Most requests of one client that are remembered, and most replies. */
  private static final int REMEMBERED = 128;

  /** A reply with more bytes is not remembered. */
  private static final int MOST_BYTES = 32 << 10;

  /**
   * A reply that is not remembered is most likely still on its way for so long. A backup waits
   * twice as long, so that it does not expect a request that the primary has ignored.
   */
  private static final Duration ON_ITS_WAY = Duration.ofSeconds(1);

  private record Key(String client, long number) {}

  private record LargeReply(long number, long sentNanos) {}

  /** A request that is not executed. */
  static final class Open {
    private final Signed<Request> request;
    private final long bytes;
    private long sinceNanos;
    private boolean isProposed;

    private Open(Signed<Request> request, long bytes, long sinceNanos) {
      this.bytes = bytes;
      this.request = request;
      this.sinceNanos = sinceNanos;
    }

    Signed<Request> request() {
      return request;
    }
  }

  /** What is known of one client. */
  private static final class Client {
    private long incarnation;
    private int open;
    private Optional<LargeReply> largeReply = Optional.empty();
    private final TreeMap<Long, Reply> replies = new TreeMap<>();
  }

  private final SortedMap<String, Client> clients = new TreeMap<>();

  /** The oldest one first. */
  private final Map<Key, Open> open = new LinkedHashMap<>();

  private final ReplicaMemory memory;

  RequestTable(ReplicaMemory memory) {
    this.memory = memory;
  }

  /** What was answered to this request. */
  Optional<Reply> reply(Signed<Request> request) {
    Client client = client(request);
    return client.incarnation == request.message().incarnation()
        ? Optional.ofNullable(client.replies.get(request.message().number()))
        : Optional.empty();
  }

  /** Tells whether a large reply was just sent, so that the request is not executed again yet. */
  boolean isJustAnswered(Signed<Request> request, boolean isPrimary, long nowNanos) {
    long nanos = ON_ITS_WAY.toNanos() * (isPrimary ? 1 : 2);
    return client(request)
        .largeReply
        .filter(sent ->
            sent.number() == request.message().number() && nowNanos - sent.sentNanos() < nanos)
        .isPresent();
  }

  /**
   * Takes note of a request.
   *
   * @return true if it is news and there is room for it
   */
  boolean add(Signed<Request> request, long nowNanos) {
    Client client = client(request);
    boolean isOld = request.message().incarnation() < client.incarnation;
    Key key = new Key(request.signer(), request.message().number());
    if (isOld || open.containsKey(key) || client.open >= REMEMBERED) return false;
    long bytes =
        MessageCodec.encode("", request.message()).length
            + (long) ReplicaMemory.HEAD_BYTES * request.message().operations().size();
    if (!memory.requests().tryAdd(request.signer(), bytes)) return false;
    client.open++;
    open.put(key, new Open(request, bytes, nowNanos));
    return true;
  }

  /** A client that starts again has forgotten what it asked before. */
  private Client client(Signed<Request> request) {
    Client client = clients.computeIfAbsent(request.signer(), first -> new Client());
    if (request.message().incarnation() > client.incarnation) {
      client.incarnation = request.message().incarnation();
      client.largeReply = Optional.empty();
      while (!client.replies.isEmpty()) forgetOldestReply(request.signer());
      for (Key key : List.copyOf(open.keySet()))
        if (key.client().equals(request.signer())) forget(key);
    }
    return client;
  }

  /** A batch has this request: nobody waits for the primary because of it. */
  void ordered(Signed<Request> request) {
    forget(new Key(request.signer(), request.message().number()));
  }

  private void forget(Key key) {
    Open gone = open.remove(key);
    if (gone == null) return;
    clients.get(key.client()).open--;
    memory.requests().remove(key.client(), gone.bytes);
  }

  private void forgetOldestReply(String client) {
    memory.replies().remove(client, bytes(clients.get(client).replies.pollFirstEntry().getValue()));
  }

  void answered(Signed<Request> request, Reply reply, long nowNanos) {
    Client client = client(request);
    if (client.incarnation != request.message().incarnation()) return;
    // A client that asks for a large result again has its request executed again.
    long bytes = bytes(reply);
    if (bytes > MOST_BYTES) {
      client.largeReply = Optional.of(new LargeReply(reply.number(), nowNanos));
      return;
    }
    Reply earlier = client.replies.remove(reply.number());
    if (earlier != null) memory.replies().remove(request.signer(), bytes(earlier));
    while (!memory.replies().tryAdd(request.signer(), bytes)) {
      if (client.replies.isEmpty()) return;
      forgetOldestReply(request.signer());
    }
    client.replies.put(reply.number(), reply);
    if (client.replies.size() > REMEMBERED) forgetOldestReply(request.signer());
  }

  static long bytes(Reply reply) {
    long bytes = ReplicaMemory.HEAD_BYTES;
    for (OperationResult result : reply.results()) {
      switch (result) {
        case OperationResult.Written written -> bytes += OutcomeCodec.mostBytes(written.outcome());
        case OperationResult.Found found -> bytes += found.value().length;
        case OperationResult.Page page -> bytes += LargeAnswers.sizeOf(page.items());
        case OperationResult.Absent _, OperationResult.Unread _ -> {}
      }
    }
    return bytes;
  }

  boolean isIdle() {
    return open.isEmpty();
  }

  /** How long the oldest request has waited. */
  long oldestNanos(long nowNanos) {
    Iterator<Open> oldest = open.values().iterator();
    return oldest.hasNext() ? nowNanos - oldest.next().sinceNanos : 0;
  }

  /** Another primary begins: each request waits for it from now on, and is to be proposed again. */
  void newPrimary(long nowNanos) {
    for (Open each : open.values()) {
      each.sinceNanos = nowNanos;
      each.isProposed = false;
    }
  }

  /** The oldest requests that are not proposed; they count as proposed from now on. */
  Iterable<Open> toPropose() {
    return () -> open.values().stream().filter(each -> !each.isProposed).iterator();
  }

  boolean hasToPropose() {
    return open.values().stream().anyMatch(each -> !each.isProposed);
  }

  void proposed(Open each) {
    each.isProposed = true;
  }
}
