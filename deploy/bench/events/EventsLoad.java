import static java.nio.charset.StandardCharsets.US_ASCII;

import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.Release;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamRule;
import folkmoot.protocol.watch.HistoryBounds;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.rocksdb.RocksDB;

/** Appends events like those of the Pekko journal to the store of one replica, without a node. */
@SuppressWarnings("DefaultPackage")
public final class EventsLoad {
  private static final int STREAMS = 1000;
  private static final int BATCH = 32;
  private static final int EVENT_BYTES = 256;

  /** An entry of the log has about so many bytes beside its event. */
  private static final int ENTRY_BYTES = 110;

  private final SplittableRandom random = new SplittableRandom(1);
  private final long[] versions = new long[STREAMS];
  private long unflushedBytes;

  private EventsLoad() {}

  /** Takes a new folder and the number of events. Prints the CPU time of the process in ms. */
  public static void main(String[] arguments) throws Exception {
    Class<?> type = rocksClass("RocksStores");
    Class<?> settings = rocksClass("RocksSettings");
    Method open = type.getMethod("open", Path.class, settings, RandomGenerator.class);
    Method storeOf = type.getMethod("store", String.class, StateRules.class);
    Object defaults = settings.getField("DEFAULT").get(null);
    try (var stores =
            (AutoCloseable)
                open.invoke(null, Path.of(arguments[0]), defaults, new SplittableRandom());
        var store = (StateStore) storeOf.invoke(stores, "journal", StateRules.paper())) {
      Field database = type.getDeclaredField("database");
      database.setAccessible(true);
      new EventsLoad().fill(store, (RocksDB) database.get(stores), Long.parseLong(arguments[1]));
    }
    System.out.println(
        "BENCH " + ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis());
  }

  /** A comparison also runs this class on release 1.0.0, which has no package {@code rocks}. */
  private static Class<?> rocksClass(String name) throws ClassNotFoundException {
    try {
      return Class.forName("folkmoot.node.store.rocks." + name);
    } catch (ClassNotFoundException olderRelease) {
      return Class.forName("folkmoot.node.store." + name);
    }
  }

  /** It waits for the compactions, since those that fall behind take less CPU time. */
  private void fill(StateStore store, RocksDB database, long events) throws Exception {
    store.apply(
        List.of(
            new StateStore.Change(1, 1, 1, Optional.of(new StoreCommand.KeepHistory(history())))));
    for (long index = 1; index <= events; ) {
      List<StateStore.Change> batch = new ArrayList<>();
      while (batch.size() < BATCH && index <= events) batch.add(append(++index));
      store.apply(batch);
      store.afterApply();
      if (unflushedBytes < StateMachineSettings.DEFAULT.flushBytes() && index <= events) continue;
      unflushedBytes = 0;
      store.flush();
      do Thread.sleep(20);
      while (database.getLongProperty("rocksdb.num-running-compactions") > 0);
    }
  }

  /** Returns the history that a leader chooses at the newest format of its release. */
  private static HistoryBounds history() throws ReflectiveOperationException {
    try {
      return (HistoryBounds)
          HistoryBounds.class
              .getMethod("atLevel", int.class)
              .invoke(HistoryBounds.DEFAULT, Release.LEVEL);
    } catch (NoSuchMethodException olderRelease) {
      return HistoryBounds.DEFAULT.withReferences();
    }
  }

  private StateStore.Change append(long index) {
    int stream = random.nextInt(STREAMS);
    byte[] payload = new byte[EVENT_BYTES];
    random.nextBytes(payload);
    UUID writer = new UUID(stream * 0x9e3779b97f4a7c15L, stream * 0xbf58476d1ce4e5b9L);
    String bytes = Base64.getEncoder().encodeToString(payload);
    String json = "{\"serializer\":4,\"bytes\":\"" + bytes + "\",\"writer\":\"" + writer + "\"}";
    unflushedBytes += json.length() + ENTRY_BYTES;
    StoreCommand command =
        new StoreCommand.Transact(
            StreamRule.STANDARD.append(
                "Counter|e" + stream,
                Optional.of(versions[stream]++),
                List.of(StreamEvent.proposed("event", json.getBytes(US_ASCII)))));
    return new StateStore.Change(index, 1, index, Optional.of(command));
  }
}
