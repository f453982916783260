package folkmoot.pow.chain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.store.RowStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.store.rocks.RocksRowStore;
import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.DifficultyRule;
import folkmoot.pow.rules.Header;
import folkmoot.pow.rules.PowRules;
import folkmoot.pow.rules.Write;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chain on a real database follows the most work, and keeps every write once. */
class ChainTest {
  private static final int MILLIS = 100;
  private static final Block GENESIS = Block.genesis("a.1.0", 64, MILLIS);

  @TempDir Path folder;
  private RocksRowStore rocks;
  private Chain chain;
  private int writes;
  private int commitsLeft = Integer.MAX_VALUE;

  @BeforeEach
  void open() {
    rocks = new RocksRowStore(folder, damage -> {});
    chain = chain("a.1.0");
  }

  @AfterEach
  void close() {
    rocks.close();
  }

  private Chain chain(String name) {
    return new Chain(new Table(new FillingDisk(), name), GENESIS, MILLIS, PowRules.standard());
  }

  private Write put(String key, String value) {
    return new Write(new UUID(0, ++writes), key, value.getBytes(UTF_8));
  }

  private static Block seal(Header header, List<Write> writes, long millis, boolean withProof) {
    for (long nonce = 0; ; nonce++) {
      Header attempt = header.attempt(millis, nonce);
      if (attempt.hasProof() == withProof) return new Block(attempt, writes);
    }
  }

  /** Returns a branch from block 0, with one of the writes in each of its first blocks. */
  private static List<Block> branch(int length, long millis, Write... writes) {
    List<Block> blocks = new ArrayList<>();
    Header parent = GENESIS.header();
    for (int i = 0; i < length; i++) {
      List<Write> content = i < writes.length ? List.of(writes[i]) : List.of();
      long difficulty = DifficultyRule.movingAverage().next(parent, MILLIS);
      blocks.add(
          seal(Block.candidate(parent, difficulty, content).header(), content, millis, true));
      parent = blocks.get(i).header();
    }
    return blocks;
  }

  private String read(String key, long height) {
    return chain
        .ledger()
        .read(key, height)
        .map(version -> new String(version.value(), UTF_8))
        .orElse("none");
  }

  @Test
  void aShorterChainWithMoreWorkWins() {
    chain.add(branch(5, 8 * MILLIS, put("k", "1")));
    assertThat(chain.add(branch(3, 0, put("k", "2"))).undoneBlocks()).isEqualTo(5);
    assertThat(chain.tip().height()).isEqualTo(3);
    assertThat(read("k", 9)).isEqualTo("2");
  }

  @Test
  void undoneWritesWaitInTheirOrderAcrossARestart() {
    Write first = put("k", "1");
    Write inBoth = put("other", "2");
    Write last = put("k", "3");
    chain.add(branch(3, MILLIS, first, inBoth, last));
    chain.add(branch(4, MILLIS, inBoth));
    close();
    open();
    Pool pool = new Pool(chain.ledger(), new AtomicLong());
    List.of(last, inBoth).forEach(pool::offer);
    assertThat(read("k", 4)).isEqualTo("none");
    assertThat(pool.next()).extracting(Write::id).containsExactly(first.id(), last.id());

    chain.add(List.of(seal(chain.candidate(pool.next()).header(), pool.next(), MILLIS, true)));
    pool.removeMined();
    assertThat(read("k", 5)).isEqualTo("3");
    assertThat(pool.next()).isEmpty();
  }

  @Test
  void aRepeatedWriteIsNeitherAppliedNorUndoneAgain() {
    Write first = put("k", "1");
    Write second = put("k", "2");
    chain.add(branch(3, MILLIS, first, second, first));
    assertThat(List.of(read("k", 0), read("k", 1), read("k", 3))).containsExactly("none", "1", "2");
    assertThat(chain.add(branch(4, MILLIS, first, second)).undoneBlocks()).isEqualTo(1);
    assertThat(chain.ledger().undone()).isEmpty();
  }

  @Test
  void invalidBlocksChangeNothing() {
    Header due = chain.candidate(List.of()).header();
    List<Block> invalid =
        List.of(
            seal(due, List.of(), 0, false),
            seal(due, List.of(put("k", "1")), 0, true),
            seal(Block.candidate(GENESIS.header(), 16, List.of()).header(), List.of(), 0, true),
            seal(new Header(due.parent(), 2, due.content(), 64, 64, 0, 0), List.of(), 0, true),
            seal(new Header(due.parent(), 1, due.content(), 64, 65, 0, 0), List.of(), 0, true),
            Block.candidate(GENESIS.header(), 0, List.of()));
    for (Block block : invalid) assertThat(chain.add(List.of(block)).isInvalid()).isTrue();
    assertThat(chain.add(branch(2, 0).subList(1, 2)).last()).isEmpty();
    assertThat(chain.tip()).isEqualTo(GENESIS.header());
  }

  @Test
  void aReorganisationThatIsCutShortLosesNoWrite() {
    String large = "1".repeat(600_000);
    Write[] all = {put("a", large), put("b", large), put("c", large)};
    chain.add(branch(3, MILLIS, all));
    commitsLeft = 1;
    assertThatThrownBy(() -> chain.add(branch(4, MILLIS))).isInstanceOf(StoreFailedException.class);
    assertThat(chain.tip().height()).isEqualTo(1);
    assertThat(read("a", 9)).hasSameSizeAs(large);
    assertThat(chain.ledger().undone()).extracting(Write::key).containsExactly("b");

    commitsLeft = Integer.MAX_VALUE;
    chain.add(branch(4, MILLIS));
    for (Write write : all) {
      List<Write> next = new Pool(chain.ledger(), new AtomicLong()).next();
      assertThat(next).extracting(Write::id).containsExactly(write.id());
      chain.add(List.of(seal(chain.candidate(next).header(), next, MILLIS, true)));
    }
  }

  @Test
  void thePoolIsBoundedInWritesAndInBytes() {
    Pool many = new Pool(chain.ledger(), new AtomicLong());
    for (int i = 0; i < 5000; i++) many.offer(put("k", "1"));
    Pool large = new Pool(chain.ledger(), new AtomicLong());
    for (int i = 0; i < 10; i++) large.offer(put("k", "1".repeat(1 << 20)));
    assertThat(List.of(many.size(), large.size())).containsExactly(4096, 8);
  }

  @Test
  void thePoolsOfANodeShareOneLimitAndEachTakesOneWrite() {
    AtomicLong ofNode = new AtomicLong();
    List<Pool> pools = new ArrayList<>();
    for (int group = 0; group < 6; group++) {
      Pool pool = new Pool(chain.ledger(), ofNode);
      for (int i = 0; i < 10; i++) pool.offer(put("k", "1".repeat(1 << 20)));
      pools.add(pool);
    }
    assertThat(pools).map(Pool::size).containsExactly(8, 4, 2, 1, 1, 1);

    pools.get(0).clear();
    assertThat(pools.get(5).isFull()).isFalse();
  }

  @Test
  void aDropLeavesTheOtherGroups() {
    List<String> names = List.of("a.1.0", "a.1.0@2", "b.2.0");
    for (String name : names) chain(name).add(branch(1, 0));
    Table.drop(rocks, name -> !name.contains("@"));
    assertThat(names).map(name -> chain(name).tip().height()).containsExactly(0L, 1L, 0L);
  }

  private final class FillingDisk implements RowStore {
    @Override
    public Optional<byte[]> get(byte[] key) {
      return rocks.get(key);
    }

    @Override
    public void forEach(byte[] from, byte[] to, Predicate<RowStore.Row> each) {
      rocks.forEach(from, to, each);
    }

    @Override
    public void write(List<RowStore.Row> rows) {
      if (commitsLeft-- <= 0) throw StoreFailedException.forWantOfRoom("no room", null);
      rocks.write(rows);
    }

    @Override
    public void delete(byte[] from, byte[] to) {
      rocks.delete(from, to);
    }

    @Override
    public void close() {}
  }
}
