package folkmoot.pow.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.List;

/** Puts some writes into an order, after those of all its ancestors. */
public record Block(Header header, List<Write> writes) {
  /** A miner adds no further write to a block of this size. */
  public static final int FULL_BYTES = 256 << 10;

  public Block {
    writes = List.copyOf(writes);
  }

  /** Returns block 0. Each member computes it; it differs from that of every other group. */
  public static Block genesis(String group, long difficulty, long blockMillis) {
    Hash name = Hash.of(group.getBytes(UTF_8));
    return new Block(
        new Header(name, 0, contentOf(List.of()), difficulty, 0, blockMillis, 0), List.of());
  }

  /** Returns a child of this parent that lacks only its proof. */
  public static Block candidate(Header parent, long difficulty, List<Write> writes) {
    long work = parent.work() + difficulty;
    return new Block(
        new Header(parent.hash(), parent.height() + 1, contentOf(writes), difficulty, work, 0, 0),
        writes);
  }

  private static Hash contentOf(List<Write> writes) {
    ByteWriter out = new ByteWriter();
    return Hash.of(out.list(writes, write -> write.writeTo(out)).toBytes());
  }

  public BlockId id() {
    return new BlockId(header.height(), header.hash());
  }

  /** Returns an upper bound of its encoded size. */
  public int size() {
    return 128 + writes.stream().mapToInt(Write::size).sum();
  }

  public ByteWriter writeTo(ByteWriter out) {
    return header.writeTo(out).list(writes, write -> write.writeTo(out));
  }

  public static Block read(ByteReader in) {
    return new Block(Header.read(in), in.list(() -> Write.read(in)));
  }
}
