package folkmoot.protocol.store;

import folkmoot.protocol.Internal;
import folkmoot.protocol.VarInt;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.load.LoadStep;
import folkmoot.protocol.load.StagedContent;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.token.SessionTokenCodec;
import folkmoot.protocol.watch.HistoryBounds;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Encodes a {@link StoreCommand}: a version byte, a byte for the kind, then its fields. Texts and
 * values follow their length in four bytes, big-endian. A {@link StoreCommand.Once} has a byte that
 * says which marks it has, then its turn and its key, and then the change with its own kind byte.
 * Its numbers have a variable length, since they are in every entry.
 *
 * <p>An unknown kind stops the reader: if it skipped the command, its state would differ from that
 * of other replicas.
 */
public final class StoreCommandCodec {
  private static final byte VERSION = 1;
  private static final byte PUT = 1;
  private static final byte DELETE = 2;
  private static final byte PUT_ALL = 3;
  private static final byte FORM_CLUSTER = 4;
  private static final byte DOWN_MEMBERS = 12;
  private static final byte ONCE = 5;
  private static final byte OPEN_SESSION = 6;
  private static final byte WHEN = 7;
  private static final byte INCREMENT = 8;
  private static final byte TRANSACT = 9;
  private static final byte PUT_FOR = 10;
  private static final byte AFTER = 11;
  private static final byte KEEP_HISTORY = 13;
  private static final byte END_BATCH = 14;
  private static final byte OPEN_OWNED_SESSION = 15;
  private static final byte CONFIGURE = 16;
  private static final byte REBASE = 17;
  static final byte CHECKPOINT = 18;
  private static final byte LOAD = 19;
  private static final byte KEEP_REFERRING_HISTORY = 20;
  private static final byte BUNDLE = 21;
  private static final byte KEEP_HISTORY_WITHOUT_EVENTS = 22;
  private static final byte HOLDING = 23;
  private static final byte TRANSACT_IN_WINDOW = 24;
  private static final byte LOADING = 25;
  private static final byte SPLIT = 26;
  private static final byte TRANSACT_OF_STAMPS = 27;
  private static final byte SKIP_POSITIONS = 28;

  private static final int LOADING_BYTES = 1 + 3 * Long.BYTES;

  private static final int HAS_TURN = 1;
  private static final int HAS_KEY = 2;
  private static final int HAS_AGE = 4;
  private static final int HAS_ANSWER_BYTES = 8;
  private static final int HAS_STAMP = 16;
  private static final int EXPIRES_GRADUALLY = 32;
  private static final int OF_CALLER = 64;
  private static final int LASTS = 128;

  private StoreCommandCodec() {}

  /**
   * Returns the id of the snapshot that a checkpoint or a thaw opens. Nearly all other commands are
   * told apart by one byte.
   */
  public static OptionalLong checkpoint(byte[] command) {
    int tag = command.length - Long.BYTES - 1;
    if (tag <= 0 || command[tag] != CHECKPOINT) return OptionalLong.empty();
    StoreCommand bare = Growth.bare(decode(command));
    if (bare instanceof StoreCommand.Checkpoint checkpoint) return OptionalLong.of(checkpoint.id());
    return bare instanceof StoreCommand.Holding holding
            && holding.command() instanceof HoldCommand.Thaw thaw
            && thaw.snapshot().isPresent()
        ? OptionalLong.of(thaw.snapshot().get())
        : OptionalLong.empty();
  }

  /** Tells whether a command is the adoption of a load. It also tells most others by one byte. */
  @Internal
  public static boolean isAdoption(byte[] command) {
    int tag = command.length - LOADING_BYTES - 1;
    return tag > 0 && command[tag] == LOADING && Growth.isAdoption(decode(command));
  }

  /** Returns how many calls a command stands for. It reads only up to the size of a bundle. */
  @Internal
  public static int calls(byte[] command) {
    ByteBuffer from = ByteBuffer.wrap(command);
    try {
      byte kind = from.get() == VERSION ? from.get() : 0;
      if (kind == ONCE) {
        byte bears = from.get();
        if ((bears & HAS_TURN) != 0) readTurn(from);
        if ((bears & HAS_KEY) != 0) readKeyed(from, bears);
        kind = from.get();
      }
      if (kind == AFTER) {
        SessionTokenCodec.read(from);
        kind = from.get();
      }
      return kind == BUNDLE ? from.getInt() : 1;
    } catch (BufferUnderflowException | IllegalArgumentException malformed) {
      return 1; // The state machine reports it.
    }
  }

  public static byte[] encode(StoreCommand command) {
    ByteBuffer into = ByteBuffer.allocate(2 + size(command));
    write(command, into.put(VERSION));
    return into.array();
  }

  /** Bytes behind the kind. */
  private static int size(StoreCommand command) {
    return switch (command) {
      case StoreCommand.Put put -> 8 + utf8Length(put.key()) + put.value().length;
      case StoreCommand.Delete delete -> 4 + utf8Length(delete.key());
      case StoreCommand.PutAll all -> {
        int size = 4;
        for (Map.Entry<String, byte[]> update : all.updates().entrySet())
          size += 8 + utf8Length(update.getKey()) + update.getValue().length;
        yield size;
      }
      case StoreCommand.Bundle bundle -> {
        int size = 4;
        for (StoreCommand.Change change : bundle.changes()) size += 1 + size(change);
        yield size;
      }
      case StoreCommand.Load load -> size(load.keys());
      case StoreCommand.Once once ->
          2
              + once.turn().map(StoreCommandCodec::size).orElse(0)
              + once.keyed().map(StoreCommandCodec::size).orElse(0)
              + size(once.change());
      case StoreCommand.OpenSession open ->
          size(open.keeping()) + open.owner().map(owner -> 4 + utf8Length(owner)).orElse(0);
      case StoreCommand.EndBatch end -> Long.BYTES + end.digest().length;
      case StoreCommand.PutFor put ->
          8 + utf8Length(put.key()) + put.value().length + VarInt.size(put.ttlMillis());
      case StoreCommand.When when ->
          PreconditionCodec.size(when.condition()) + 1 + size(when.change());
      case StoreCommand.After after ->
          SessionTokenCodec.size(after.seen()) + 1 + size(after.change());
      case StoreCommand.Rebase _, StoreCommand.Checkpoint _ -> Long.BYTES;
      case StoreCommand.SkipPositions _ -> Long.BYTES;
      case StoreCommand.Loading _ -> LOADING_BYTES;
      case StoreCommand.Increment add -> 12 + utf8Length(add.key());
      case StoreCommand.Transact all ->
          TransactionCodec.size(all.transaction())
              + all.transaction().window().map(StoreCommandCodec::size).orElse(0);
      case StoreCommand.Holding holding -> 4 + HoldCommandCodec.encode(holding.command()).length;
      case StoreCommand.KeepHistory keep ->
          VarInt.size(keep.bounds().events()) + VarInt.size(keep.bounds().bytes());
      case StoreCommand.Configure configure -> 4 + configure.configuration().length;
      case StoreCommand.Split split -> 4 + split.command().encode().length;
      case StoreCommand.FormCluster formCluster -> size(formCluster);
    };
  }

  private static int size(StoreCommand.FormCluster form) {
    int size = 20 + utf8Length(form.founderNode());
    if (!form.downed().isEmpty()) size += 4;
    for (StoreCommand.ClusterMember member : form.downed())
      size += 12 + utf8Length(member.address());
    return size;
  }

  private static int size(TimeWindow window) {
    return (window.earlierMillis().isPresent() ? 3 : 2) * Long.BYTES;
  }

  private static int size(Turn turn) {
    return VarInt.size(turn.session())
        + VarInt.size(turn.sequence())
        + VarInt.size(turn.sequence() - turn.lowest());
  }

  private static int size(Keyed keyed) {
    return 2 * Digest.BYTES
        + VarInt.size(keyed.copies())
        + 4
        + utf8Length(keyed.leader())
        + size(keyed.keeping())
        + keyed.ageMillis().map(VarInt::size).orElse(0)
        + (keyed.stamp().isPresent() ? Long.BYTES : 0)
        + (keyed.lasts() ? VarInt.size(keyed.keeping().mostOfCallers()) : 0)
        + (keyed.keeping().answerBytes() > 0 ? VarInt.size(keyed.keeping().answerBytes()) : 0);
  }

  private static int size(Keeping keeping) {
    return VarInt.size(keeping.most()) + VarInt.size(keeping.millis());
  }

  private static void write(StoreCommand command, ByteBuffer into) {
    switch (command) {
      case StoreCommand.Put put -> {
        block(into.put(PUT), utf8(put.key()));
        block(into, put.value());
      }
      case StoreCommand.Delete delete -> block(into.put(DELETE), utf8(delete.key()));
      case StoreCommand.PutAll all -> writeAll(all, into.put(PUT_ALL));
      case StoreCommand.Bundle bundle -> {
        into.put(BUNDLE).putInt(bundle.changes().size());
        for (StoreCommand.Change change : bundle.changes()) write(change, into);
      }
      case StoreCommand.Load load -> writeAll(load.keys(), into.put(LOAD));
      case StoreCommand.Once once -> writeOnce(once, into.put(ONCE));
      case StoreCommand.OpenSession open -> {
        write(open.keeping(), into.put(open.owner().isEmpty() ? OPEN_SESSION : OPEN_OWNED_SESSION));
        open.owner().ifPresent(owner -> block(into, utf8(owner)));
      }
      case StoreCommand.EndBatch end ->
          into.put(END_BATCH).putLong(end.sequence()).put(end.digest());
      case StoreCommand.PutFor put -> {
        block(into.put(PUT_FOR), utf8(put.key()));
        block(into, put.value());
        VarInt.put(into, put.ttlMillis());
      }
      case StoreCommand.When when -> {
        PreconditionCodec.write(when.condition(), into.put(WHEN));
        write(when.change(), into);
      }
      case StoreCommand.After after -> {
        SessionTokenCodec.write(after.seen(), into.put(AFTER));
        write(after.change(), into);
      }
      case StoreCommand.Increment add -> {
        block(into.put(INCREMENT), utf8(add.key()));
        into.putLong(add.by());
      }
      case StoreCommand.Checkpoint checkpoint -> into.put(CHECKPOINT).putLong(checkpoint.id());
      case StoreCommand.Loading loading -> {
        StagedContent content = loading.step().content();
        into.put(LOADING).put((byte) loading.step().kind().ordinal());
        into.putLong(content.load()).putLong(content.records()).putLong(content.hash());
      }
      case StoreCommand.Rebase rebase -> into.put(REBASE).putLong(rebase.base());
      case StoreCommand.SkipPositions skip -> into.put(SKIP_POSITIONS).putLong(skip.above());
      case StoreCommand.Transact all -> {
        Optional<TimeWindow> window = all.transaction().window();
        Optional<Long> earlier = window.flatMap(TimeWindow::earlierMillis);
        if (earlier.isPresent()) into.put(TRANSACT_OF_STAMPS);
        else into.put(window.isEmpty() ? TRANSACT : TRANSACT_IN_WINDOW);
        TransactionCodec.write(all.transaction(), into);
        window.ifPresent(times -> into.putLong(times.fromMillis()).putLong(times.untilMillis()));
        earlier.ifPresent(into::putLong);
      }
      case StoreCommand.Holding holding ->
          block(into.put(HOLDING), HoldCommandCodec.encode(holding.command()));
      case StoreCommand.KeepHistory keep -> {
        if (keep.bounds().omitsEvents()) into.put(KEEP_HISTORY_WITHOUT_EVENTS);
        else into.put(keep.bounds().refers() ? KEEP_REFERRING_HISTORY : KEEP_HISTORY);
        VarInt.put(into, keep.bounds().events());
        VarInt.put(into, keep.bounds().bytes());
      }
      case StoreCommand.Configure configure ->
          block(into.put(CONFIGURE), configure.configuration());
      case StoreCommand.Split split -> block(into.put(SPLIT), split.command().encode());
      case StoreCommand.FormCluster form -> {
        into.put(form.downed().isEmpty() ? FORM_CLUSTER : DOWN_MEMBERS).putLong(form.epoch());
        block(into, utf8(form.founderNode()));
        into.putLong(form.founderIncarnation());
        if (!form.downed().isEmpty()) write(form.downed(), into);
      }
    }
  }

  private static void write(SortedSet<StoreCommand.ClusterMember> members, ByteBuffer into) {
    into.putInt(members.size());
    for (StoreCommand.ClusterMember member : members) {
      block(into, utf8(member.address()));
      into.putLong(member.uid());
    }
  }

  private static void writeAll(StoreCommand.PutAll all, ByteBuffer into) {
    into.putInt(all.updates().size());
    for (Map.Entry<String, byte[]> update : all.updates().entrySet()) {
      block(into, utf8(update.getKey()));
      block(into, update.getValue());
    }
  }

  private static void writeOnce(StoreCommand.Once once, ByteBuffer into) {
    int bears = (once.turn().isPresent() ? HAS_TURN : 0) | (once.keyed().isPresent() ? HAS_KEY : 0);
    Optional<Long> age = once.keyed().flatMap(Keyed::ageMillis);
    long answerBytes = once.keyed().map(keyed -> keyed.keeping().answerBytes()).orElse(0L);
    if (age.isPresent()) bears |= HAS_AGE;
    if (answerBytes > 0) bears |= HAS_ANSWER_BYTES;
    if (once.keyed().flatMap(Keyed::stamp).isPresent()) bears |= HAS_STAMP;
    if (once.keyed().filter(keyed -> keyed.keeping().expiresGradually()).isPresent())
      bears |= EXPIRES_GRADUALLY;
    if (once.keyed().filter(Keyed::isOfCaller).isPresent()) bears |= OF_CALLER;
    if (once.keyed().filter(Keyed::lasts).isPresent()) bears |= LASTS;
    into.put((byte) bears);
    if (once.turn().isPresent()) {
      Turn turn = once.turn().get();
      VarInt.put(into, turn.session());
      VarInt.put(into, turn.sequence());
      VarInt.put(into, turn.sequence() - turn.lowest());
    }
    if (once.keyed().isPresent()) {
      Keyed keyed = once.keyed().get();
      write(keyed.name(), into);
      write(keyed.request(), into);
      VarInt.put(into, keyed.copies());
      block(into, utf8(keyed.leader()));
      write(keyed.keeping(), into);
      if (answerBytes > 0) VarInt.put(into, answerBytes);
      if (keyed.lasts()) VarInt.put(into, keyed.keeping().mostOfCallers());
      age.ifPresent(millis -> VarInt.put(into, millis));
      keyed.stamp().ifPresent(into::putLong);
    }
    write(once.change(), into);
  }

  private static void write(Digest digest, ByteBuffer into) {
    into.putLong(digest.high()).putLong(digest.low());
  }

  private static void write(Keeping keeping, ByteBuffer into) {
    VarInt.put(into, keeping.most());
    VarInt.put(into, keeping.millis());
  }

  /**
   * @throws IllegalArgumentException if the bytes are not those of a command this version knows
   */
  public static StoreCommand decode(byte[] bytes) {
    ByteBuffer from = ByteBuffer.wrap(bytes);
    StoreCommand command;
    try {
      byte version = from.get();
      if (version != VERSION) {
        throw new IllegalArgumentException("unknown version of a store command: " + version);
      }
      command = read(from);
    } catch (BufferUnderflowException cut) {
      throw new IllegalArgumentException("a store command is cut short", cut);
    }
    if (from.hasRemaining()) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "%d bytes follow a store command", from.remaining()));
    }
    return command;
  }

  private static StoreCommand read(ByteBuffer from) {
    byte kind = from.get();
    return switch (kind) {
      case FORM_CLUSTER -> new StoreCommand.FormCluster(from.getLong(), text(from), from.getLong());
      case DOWN_MEMBERS ->
          new StoreCommand.FormCluster(from.getLong(), text(from), from.getLong(), members(from));
      case ONCE -> readOnce(from);
      case OPEN_SESSION -> new StoreCommand.OpenSession(readKeeping(from));
      case OPEN_OWNED_SESSION ->
          new StoreCommand.OpenSession(readKeeping(from), Optional.of(text(from)));
      case END_BATCH -> new StoreCommand.EndBatch(from.getLong(), readDigest(from));
      case KEEP_HISTORY, KEEP_REFERRING_HISTORY, KEEP_HISTORY_WITHOUT_EVENTS ->
          new StoreCommand.KeepHistory(
              new HistoryBounds(
                  VarInt.get(from),
                  VarInt.get(from),
                  kind != KEEP_HISTORY,
                  kind == KEEP_HISTORY_WITHOUT_EVENTS));
      case SPLIT -> new StoreCommand.Split(SplitCommand.decode(block(from)));
      case CONFIGURE -> new StoreCommand.Configure(block(from));
      default -> readChange(kind, from);
    };
  }

  private static SortedSet<StoreCommand.ClusterMember> members(ByteBuffer from) {
    TreeSet<StoreCommand.ClusterMember> members = new TreeSet<>();
    for (int left = from.getInt(); left > 0; left--) {
      members.add(new StoreCommand.ClusterMember(text(from), from.getLong()));
    }
    return members;
  }

  private static byte[] readDigest(ByteBuffer from) {
    byte[] digest = new byte[StoreCommand.EndBatch.DIGEST_BYTES];
    from.get(digest);
    return digest;
  }

  private static StoreCommand.Change readChange(byte kind, ByteBuffer from) {
    return switch (kind) {
      case PUT -> new StoreCommand.Put(text(from), block(from));
      case DELETE -> new StoreCommand.Delete(text(from));
      case PUT_ALL -> readAll(from);
      case BUNDLE -> readBundle(from);
      case LOAD -> new StoreCommand.Load(readAll(from));
      case PUT_FOR -> new StoreCommand.PutFor(text(from), block(from), VarInt.get(from));
      case WHEN ->
          new StoreCommand.When(PreconditionCodec.read(from), readSingle(from.get(), from));
      case AFTER ->
          new StoreCommand.After(SessionTokenCodec.read(from), readChange(from.get(), from));
      case CHECKPOINT -> new StoreCommand.Checkpoint(from.getLong());
      case LOADING -> new StoreCommand.Loading(readLoadStep(from));
      case SKIP_POSITIONS -> new StoreCommand.SkipPositions(from.getLong());
      case REBASE -> new StoreCommand.Rebase(from.getLong());
      case INCREMENT -> new StoreCommand.Increment(text(from), from.getLong());
      case TRANSACT -> new StoreCommand.Transact(TransactionCodec.read(from));
      case TRANSACT_IN_WINDOW, TRANSACT_OF_STAMPS ->
          new StoreCommand.Transact(
              TransactionCodec.read(from).within(Optional.of(readWindow(kind, from))));
      case HOLDING -> new StoreCommand.Holding(HoldCommandCodec.decode(block(from)));
      default -> throw new IllegalArgumentException("unknown kind of store command: " + kind);
    };
  }

  private static TimeWindow readWindow(byte kind, ByteBuffer from) {
    return new TimeWindow(
        from.getLong(),
        from.getLong(),
        kind == TRANSACT_OF_STAMPS ? Optional.of(from.getLong()) : Optional.empty());
  }

  private static LoadStep readLoadStep(ByteBuffer from) {
    int kind = from.get();
    if (kind < 0 || kind >= LoadStep.Kind.values().length)
      throw new IllegalArgumentException("unknown step of a load: " + kind);
    return new LoadStep(
        LoadStep.Kind.values()[kind],
        new StagedContent(from.getLong(), from.getLong(), from.getLong()));
  }

  private static StoreCommand.Bundle readBundle(ByteBuffer from) {
    List<StoreCommand.Change> changes = new ArrayList<>();
    for (int left = from.getInt(); left > 0; left--) {
      byte kind = from.get();
      if (kind == BUNDLE) throw new IllegalArgumentException("a bundle has a bundle");
      changes.add(readChange(kind, from));
    }
    return new StoreCommand.Bundle(changes);
  }

  private static StoreCommand.Single readSingle(byte kind, ByteBuffer from) {
    StoreCommand.Change change = readChange(kind, from);
    if (change instanceof StoreCommand.Single single) return single;
    throw new IllegalArgumentException("no change of one key is of kind " + kind);
  }

  private static StoreCommand.Once readOnce(ByteBuffer from) {
    byte bears = from.get();
    if ((bears & HAS_KEY) == 0 && bears != HAS_TURN) {
      throw new IllegalArgumentException("unknown marks of a store command: " + bears);
    }
    Optional<Turn> turn = (bears & HAS_TURN) == 0 ? Optional.empty() : Optional.of(readTurn(from));
    Optional<Keyed> key =
        (bears & HAS_KEY) == 0 ? Optional.empty() : Optional.of(readKeyed(from, bears));
    return new StoreCommand.Once(turn, key, readChange(from.get(), from));
  }

  private static Turn readTurn(ByteBuffer from) {
    long session = VarInt.get(from);
    long sequence = VarInt.get(from);
    return new Turn(session, sequence, sequence - VarInt.get(from));
  }

  private static Keyed readKeyed(ByteBuffer from, byte bears) {
    Digest name = new Digest(from.getLong(), from.getLong());
    Digest request = new Digest(from.getLong(), from.getLong());
    int copies = VarInt.getInt(from);
    return new Keyed(
        name,
        request,
        copies,
        text(from),
        new Keeping(
            VarInt.getInt(from),
            VarInt.get(from),
            (bears & HAS_ANSWER_BYTES) != 0 ? VarInt.get(from) : 0,
            (bears & EXPIRES_GRADUALLY) != 0,
            (bears & LASTS) != 0 ? VarInt.getInt(from) : 0),
        (bears & HAS_AGE) != 0 ? Optional.of(VarInt.get(from)) : Optional.empty(),
        (bears & HAS_STAMP) != 0 ? Optional.of(from.getLong()) : Optional.empty(),
        (bears & OF_CALLER) != 0);
  }

  private static Keeping readKeeping(ByteBuffer from) {
    return new Keeping(VarInt.getInt(from), VarInt.get(from));
  }

  private static StoreCommand.PutAll readAll(ByteBuffer from) {
    int count = from.getInt();
    if (count < 0) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "a store command names %d keys", count));
    }
    TreeMap<String, byte[]> updates = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      if (updates.put(text(from), block(from)) != null) {
        throw new IllegalArgumentException("a store command names a key twice");
      }
    }
    return new StoreCommand.PutAll(updates);
  }

  static String text(ByteBuffer from) {
    return new String(block(from), StandardCharsets.UTF_8);
  }

  static void block(ByteBuffer into, byte[] bytes) {
    into.putInt(bytes.length).put(bytes);
  }

  static byte[] block(ByteBuffer from) {
    int length = from.getInt();
    if (length < 0 || length > from.remaining()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a store command names %d bytes where %d are",
              length,
              from.remaining()));
    }
    byte[] bytes = new byte[length];
    from.get(bytes);
    return bytes;
  }

  static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static int utf8Length(String text) {
    for (int i = 0; i < text.length(); i++) if (text.charAt(i) > 0x7f) return utf8(text).length;
    return text.length();
  }
}
