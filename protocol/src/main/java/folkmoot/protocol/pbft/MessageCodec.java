package folkmoot.protocol.pbft;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.once.OutcomeCodec;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.CommittedBatch;
import folkmoot.protocol.pbft.PbftMessage.Evidence;
import folkmoot.protocol.pbft.PbftMessage.FetchChunk;
import folkmoot.protocol.pbft.PbftMessage.FetchState;
import folkmoot.protocol.pbft.PbftMessage.FoundBatch;
import folkmoot.protocol.pbft.PbftMessage.NewView;
import folkmoot.protocol.pbft.PbftMessage.OfferState;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.PbftMessage.Resign;
import folkmoot.protocol.pbft.PbftMessage.StableCheckpoint;
import folkmoot.protocol.pbft.PbftMessage.StateChunk;
import folkmoot.protocol.pbft.PbftMessage.Status;
import folkmoot.protocol.pbft.PbftMessage.Stopped;
import folkmoot.protocol.pbft.PbftMessage.ViewChange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes messages as the bytes that are signed: a version byte, the {@linkplain Epoch#name group
 * with its epoch}, a byte for the kind, and the fields. One message has one encoding. Batches and
 * log records use the same encoding for the messages in them.
 */
public final class MessageCodec {
  private static final int VERSION = 1;

  private static final int REQUEST = 1;
  private static final int PREPARE = 2;
  private static final int COMMIT = 3;
  private static final int REPLY = 4;
  private static final int CHECKPOINT = 5;
  private static final int VIEW_CHANGE = 6;
  private static final int NEW_VIEW = 7;
  private static final int RESIGN = 8;
  private static final int STATUS = 9;
  private static final int STABLE_CHECKPOINT = 10;
  private static final int COMMITTED_BATCH = 11;
  private static final int FOUND_BATCH = 12;
  private static final int FETCH_STATE = 13;
  private static final int OFFER_STATE = 14;
  private static final int FETCH_CHUNK = 15;
  private static final int STATE_CHUNK = 16;
  private static final int EVIDENCE = 17;
  private static final int STOPPED = 18;

  private static final int WRITE = 1;
  private static final int READ = 2;
  private static final int SCAN = 3;
  private static final int BOUNDED_SCAN = 4;

  private static final int WRITTEN = 1;
  private static final int FOUND = 2;
  private static final int ABSENT = 3;
  private static final int PAGE = 4;
  private static final int UNREAD = 5;

  private MessageCodec() {}

  /** The bytes that the sender of a message signs. */
  public static byte[] encode(String group, PbftMessage message) {
    ByteWriter into = new ByteWriter().code(VERSION).text(group);
    write(message, into);
    return into.toBytes();
  }

  /**
   * Reads a message of this group.
   *
   * @throws IllegalArgumentException if the bytes are not the encoding of a message of this group
   *     that this version knows
   */
  public static PbftMessage decode(String group, byte[] bytes) {
    PbftMessage message = ByteReader.readAll(bytes, from -> read(group, from));
    // In a certificate, the signature is verified with the bytes that encode() gives.
    if (!Arrays.equals(encode(group, message), bytes))
      throw new IllegalArgumentException("the bytes are not the encoding of the message in them");
    return message;
  }

  /** Tells whether these bytes begin as the messages of this group do. */
  public static boolean isOf(String group, byte[] bytes) {
    byte[] head = new ByteWriter().code(VERSION).text(group).toBytes();
    return bytes.length >= head.length
        && Arrays.equals(head, 0, head.length, bytes, 0, head.length);
  }

  private static PbftMessage read(String group, ByteReader from) {
    int version = from.code();
    if (version != VERSION)
      throw new IllegalArgumentException("a PBFT message of version " + version);
    String named = from.text();
    if (!named.equals(group)) throw new IllegalArgumentException("a message of group " + named);
    return read(from);
  }

  /** The bytes of a batch, which its digest stands for. */
  public static byte[] encode(Batch batch) {
    ByteWriter into = new ByteWriter().code(VERSION).number(batch.timeMillis());
    into.list(batch.requests(), request -> writeSigned(request, into));
    return into.toBytes();
  }

  /**
   * @throws IllegalArgumentException if the bytes are no batch
   */
  public static Batch decodeBatch(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from -> {
          int version = from.code();
          if (version != VERSION)
            throw new IllegalArgumentException("a batch of version " + version);
          return new Batch(from.number(), from.list(() -> readSigned(from, Request.class)));
        });
  }

  static void write(PbftMessage message, ByteWriter into) {
    switch (message) {
      case Prepare prepare ->
          into.code(PREPARE)
              .number(prepare.view())
              .number(prepare.sequence())
              .fixed(prepare.digest().bytes());
      case Commit commit ->
          into.code(COMMIT)
              .number(commit.view())
              .number(commit.sequence())
              .fixed(commit.digest().bytes());
      case Checkpoint checkpoint ->
          into.code(CHECKPOINT).number(checkpoint.sequence()).fixed(checkpoint.history().bytes());
      case Request request -> {
        into.code(REQUEST).number(request.incarnation()).number(request.number());
        into.list(request.operations(), operation -> write(operation, into));
      }
      case Reply reply -> {
        into.code(REPLY).number(reply.view()).number(reply.incarnation()).number(reply.number());
        into.number(reply.sequence()).list(reply.results(), result -> write(result, into));
      }
      case Status status -> write(status, into.code(STATUS));
      case ViewChange change -> {
        into.code(VIEW_CHANGE).number(change.view()).flag(change.stable().isPresent());
        change.stable().ifPresent(proof -> write(proof, into));
        into.list(change.prepared(), proof -> write(proof, into));
      }
      case NewView newView -> {
        into.code(NEW_VIEW).number(newView.view());
        into.list(newView.viewChanges(), each -> writeSigned(each, into));
        into.list(newView.prepares(), each -> writeSigned(each, into));
      }
      case Resign resign -> into.code(RESIGN).number(resign.view());
      case Evidence evidence -> {
        writeSigned(evidence.one(), into.code(EVIDENCE));
        writeSigned(evidence.other(), into);
      }
      case StableCheckpoint stable -> write(stable.proof(), into.code(STABLE_CHECKPOINT));
      case CommittedBatch committed -> write(committed.proof(), into.code(COMMITTED_BATCH));
      case FoundBatch _ -> into.code(FOUND_BATCH);
      case Stopped _ -> into.code(STOPPED);
      case FetchState fetch ->
          into.code(FETCH_STATE).number(fetch.transfer()).number(fetch.sequence());
      case OfferState offer -> {
        into.code(OFFER_STATE).number(offer.transfer()).number(offer.sequence());
        into.flag(offer.content().isPresent());
        offer.content().ifPresent(hash -> into.fixed(hash.bytes()));
      }
      case FetchChunk fetch ->
          into.code(FETCH_CHUNK).number(fetch.transfer()).number(fetch.offset());
      case StateChunk chunk ->
          into.code(STATE_CHUNK)
              .number(chunk.transfer())
              .number(chunk.offset())
              .flag(chunk.isLast());
    }
  }

  private static void write(Status status, ByteWriter into) {
    into.number(status.view()).flag(status.entered()).flag(status.suspects());
    into.number(status.stable()).number(status.executed()).number(status.wanted());
    into.list(status.missing(), hash -> into.fixed(hash.bytes()));
  }

  private static PbftMessage read(ByteReader from) {
    return read(from.code(), from);
  }

  private static PbftMessage read(int kind, ByteReader from) {
    return switch (kind) {
      case PREPARE -> new Prepare(from.number(), from.number(), Hash.read(from));
      case COMMIT -> new Commit(from.number(), from.number(), Hash.read(from));
      case CHECKPOINT -> new Checkpoint(from.number(), Hash.read(from));
      case REQUEST ->
          new Request(from.number(), from.number(), from.list(() -> readOperation(from)));
      case REPLY ->
          new Reply(
              from.number(),
              from.number(),
              from.number(),
              from.number(),
              from.list(() -> readResult(from)));
      case STATUS ->
          new Status(
              from.number(),
              from.flag(),
              from.flag(),
              from.number(),
              from.number(),
              from.number(),
              from.list(() -> Hash.read(from)));
      case VIEW_CHANGE ->
          new ViewChange(
              from.number(),
              from.flag() ? Optional.of(certificate(from, Checkpoint.class)) : Optional.empty(),
              from.list(() -> certificate(from, Prepare.class)));
      case NEW_VIEW ->
          new NewView(
              from.number(),
              from.list(() -> readSigned(from, ViewChange.class)),
              from.list(() -> readSigned(from, Prepare.class)));
      case RESIGN -> new Resign(from.number());
      case EVIDENCE ->
          new Evidence(readSigned(from, Prepare.class), readSigned(from, Prepare.class));
      case STABLE_CHECKPOINT -> new StableCheckpoint(certificate(from, Checkpoint.class));
      case COMMITTED_BATCH -> new CommittedBatch(certificate(from, Commit.class));
      case STOPPED -> new Stopped();
      case FOUND_BATCH -> new FoundBatch();
      case FETCH_STATE -> new FetchState(from.number(), from.number());
      case OFFER_STATE ->
          new OfferState(
              from.number(),
              from.number(),
              from.flag() ? Optional.of(Hash.read(from)) : Optional.empty());
      case FETCH_CHUNK -> new FetchChunk(from.number(), from.number());
      case STATE_CHUNK -> new StateChunk(from.number(), from.number(), from.flag());
      default -> throw new IllegalArgumentException("a PBFT message of kind " + kind);
    };
  }

  static void writeSigned(Signed<?> signed, ByteWriter into) {
    write(signed.message(), into.text(signed.signer()));
    into.block(signed.signature());
  }

  /**
   * @throws IllegalArgumentException if it is another message than expected
   */
  static <M extends PbftMessage> Signed<M> readSigned(ByteReader from, Class<M> expected) {
    return new Signed<>(from.text(), expect(from, expected), from.block());
  }

  static void write(Certificate<?> certificate, ByteWriter into) {
    write(certificate.message(), into);
    into.number(certificate.signatures().size());
    for (Map.Entry<String, byte[]> each : certificate.signatures().entrySet())
      into.text(each.getKey()).block(each.getValue());
  }

  static <M extends PbftMessage> Certificate<M> certificate(ByteReader from, Class<M> expected) {
    M message = expect(from, expected);
    SortedMap<String, byte[]> signatures = new TreeMap<>();
    from.list(() -> signatures.put(from.text(), from.block()));
    return new Certificate<>(message, signatures);
  }

  /** Looks at the kind first: else a message could contain itself, as deep as the stack. */
  private static <M extends PbftMessage> M expect(ByteReader from, Class<M> expected) {
    int kind = from.code();
    if (!contained(kind).equals(Optional.of(expected)))
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "kind %d in place of %s", kind, expected.getSimpleName()));
    return expected.cast(read(kind, from));
  }

  /** The messages that can be in others. */
  private static Optional<Class<? extends PbftMessage>> contained(int kind) {
    return switch (kind) {
      case REQUEST -> Optional.of(Request.class);
      case PREPARE -> Optional.of(Prepare.class);
      case COMMIT -> Optional.of(Commit.class);
      case CHECKPOINT -> Optional.of(Checkpoint.class);
      case VIEW_CHANGE -> Optional.of(ViewChange.class);
      case NEW_VIEW -> Optional.of(NewView.class);
      default -> Optional.empty();
    };
  }

  private static void write(ClientOperation operation, ByteWriter into) {
    switch (operation) {
      case ClientOperation.Write write -> into.code(WRITE).block(write.command());
      case ClientOperation.Read read -> into.code(READ).text(read.key());
      case ClientOperation.Scan scan -> {
        ScanRange range = scan.range();
        into.code(range.bounds().isPresent() ? BOUNDED_SCAN : SCAN)
            .text(range.prefix())
            .flag(range.after().isPresent());
        range.after().ifPresent(into::text);
        into.number(range.limit()).number(range.mostBytes());
        range.bounds().ifPresent(bounds -> write(bounds, into));
      }
    }
  }

  private static void write(ScanRange.Bounds bounds, ByteWriter into) {
    into.text(bounds.from()).flag(bounds.to().isPresent());
    bounds.to().ifPresent(into::text);
    into.flag(bounds.reverse()).code(bounds.content().ordinal());
  }

  private static ScanRange.Bounds readBounds(ByteReader from) {
    return new ScanRange.Bounds(
        from.text(),
        from.flag() ? Optional.of(from.text()) : Optional.empty(),
        from.flag(),
        from.oneOf(ScanRange.Content.values()));
  }

  private static ClientOperation readOperation(ByteReader from) {
    int kind = from.code();
    return switch (kind) {
      case WRITE -> new ClientOperation.Write(from.block());
      case READ -> new ClientOperation.Read(from.text());
      case SCAN, BOUNDED_SCAN ->
          new ClientOperation.Scan(
              new ScanRange(
                  from.text(),
                  from.flag() ? Optional.of(from.text()) : Optional.empty(),
                  from.smallNumber(),
                  from.smallNumber(),
                  kind == SCAN ? Optional.empty() : Optional.of(readBounds(from))));
      default -> throw new IllegalArgumentException("an operation of kind " + kind);
    };
  }

  private static void write(OperationResult result, ByteWriter into) {
    switch (result) {
      case OperationResult.Written written -> {
        ByteBuffer outcome = ByteBuffer.allocate(OutcomeCodec.mostBytes(written.outcome()));
        OutcomeCodec.put(outcome, written.outcome(), 0);
        into.code(WRITTEN).block(Arrays.copyOf(outcome.array(), outcome.position()));
      }
      case OperationResult.Found found ->
          into.code(FOUND).number(found.version()).block(found.value());
      case OperationResult.Absent _ -> into.code(ABSENT);
      case OperationResult.Unread _ -> into.code(UNREAD);
      case OperationResult.Page page -> {
        into.code(PAGE).flag(page.more()).number(page.index());
        into.list(
            page.items(), item -> into.text(item.key()).number(item.version()).block(item.value()));
      }
    }
  }

  private static OperationResult readResult(ByteReader from) {
    int kind = from.code();
    return switch (kind) {
      case WRITTEN ->
          new OperationResult.Written(OutcomeCodec.get(ByteBuffer.wrap(from.block()), 0));
      case FOUND -> new OperationResult.Found(from.number(), from.block());
      case ABSENT -> new OperationResult.Absent();
      case UNREAD -> new OperationResult.Unread();
      case PAGE -> {
        boolean more = from.flag();
        long index = from.number();
        yield new OperationResult.Page(
            from.list(() -> new ScanRange.Item(from.text(), from.number(), from.block())),
            more,
            index);
      }
      default -> throw new IllegalArgumentException("a result of kind " + kind);
    };
  }
}
