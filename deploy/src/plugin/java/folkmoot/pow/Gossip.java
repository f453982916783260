package folkmoot.pow;

import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.BlockId;
import folkmoot.pow.rules.Header;
import folkmoot.pow.rules.Write;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.List;
import java.util.Optional;

/**
 * Defines what the members of a group send each other. Any message may be lost, late or repeated.
 * The first byte names the kind; a new format takes a new number.
 */
sealed interface Gossip {
  ByteWriter writeTo(ByteWriter out);

  /** These writes wait for a block. */
  record Writes(List<Write> writes) implements Gossip {
    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.code(1).list(writes, write -> write.writeTo(out));
    }
  }

  /** The sender has found this block. */
  record Mined(Block block) implements Gossip {
    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return block.writeTo(out.code(2));
    }
  }

  /** The sender has this chain on its disk, and mines with so many thousandths of a core. */
  record Status(Header tip, List<BlockId> locator, int power) implements Gossip {
    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return tip.writeTo(out.code(3)).list(locator, id -> id.writeTo(out)).number(power);
    }
  }

  /** Asks for the blocks after the first of these that is in the chain of the receiver. */
  record Fetch(long number, List<BlockId> locator) implements Gossip {
    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.code(4).number(number).list(locator, id -> id.writeTo(out));
    }
  }

  /** Answers the {@link Fetch} of this number. */
  record Fetched(long number, List<Block> blocks) implements Gossip {
    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.code(5).number(number).list(blocks, block -> block.writeTo(out));
    }
  }

  default byte[] encode() {
    return writeTo(new ByteWriter()).toBytes();
  }

  /** Returns nothing for bytes that are no message. */
  static Optional<Gossip> decode(byte[] bytes) {
    try {
      return Optional.of(ByteReader.readAll(bytes, Gossip::read));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static Gossip read(ByteReader in) {
    return switch (in.code()) {
      case 1 -> new Writes(in.list(() -> Write.read(in)));
      case 2 -> new Mined(Block.read(in));
      case 3 -> new Status(Header.read(in), in.list(() -> BlockId.read(in)), in.smallNumber());
      case 4 -> new Fetch(in.number(), in.list(() -> BlockId.read(in)));
      case 5 -> new Fetched(in.number(), in.list(() -> Block.read(in)));
      default -> throw new IllegalArgumentException("unknown kind of message");
    };
  }
}
