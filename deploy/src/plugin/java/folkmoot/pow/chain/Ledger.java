package folkmoot.pow.chain;

import folkmoot.pow.rules.Block;
import folkmoot.pow.rules.Position;
import folkmoot.pow.rules.PowRules;
import folkmoot.pow.rules.Write;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Applies and undoes the writes of blocks. It keeps every version of a key, so to undo a write is
 * to delete its version.
 *
 * <pre>
 * 'v' key ~height ~index   Version, the latest first
 * 'p' id                   Position of a write
 * 'u' height index id      Write that was undone and waits for another block
 * </pre>
 */
public final class Ledger {
  /** Holds what the block at this height wrote to a key: JSON, or no bytes for a deletion. */
  public record Version(long height, byte[] value) {
    private ByteWriter writeTo(ByteWriter out) {
      return out.number(height).block(value);
    }

    private static Version read(ByteReader in) {
      return new Version(in.number(), in.block());
    }
  }

  private final Table table;
  private final PowRules rules;

  Ledger(Table table, PowRules rules) {
    this.table = table;
    this.rules = rules;
  }

  /** Returns the version that a key had after the block at this height. */
  public Optional<Version> read(String key, long height) {
    // Block 0 has no writes, so the range can end there.
    return table.scan(versions(key, height), versions(key, 0), 1, Version::read).stream()
        .findFirst();
  }

  public Optional<Position> position(UUID id) {
    return table.get(positionKey(id), Position::read);
  }

  boolean isPending(Write write) {
    return rules.once().isPending(position(write.id()));
  }

  /** Returns the first undone writes in their former order, enough to fill a block. */
  List<Write> undone() {
    return table.scan(table.key('u'), table.key('v'), Block.FULL_BYTES, Write::read);
  }

  void apply(Block block) {
    for (int index = 0; index < block.writes().size(); index++) {
      Write write = block.writes().get(index);
      Optional<Position> last = position(write.id());
      if (!rules.once().isPending(last)) continue;
      last.ifPresent(undone -> table.delete(undoneKey(write, undone)));
      Position here = new Position(block.header().height(), index, false);
      table.put(positionKey(write.id()), here::writeTo);
      table.put(versionKey(write, here), new Version(here.height(), write.value())::writeTo);
    }
  }

  void undo(Block block) {
    for (int index = 0; index < block.writes().size(); index++) {
      Write write = block.writes().get(index);
      Position here = new Position(block.header().height(), index, false);
      boolean wasSkipped = !position(write.id()).equals(Optional.of(here));
      if (wasSkipped) continue;
      table.delete(versionKey(write, here));
      table.put(positionKey(write.id()), new Position(here.height(), index, true)::writeTo);
      if (rules.returns().returnsToPool(write)) table.put(undoneKey(write, here), write::writeTo);
    }
  }

  private ByteWriter versions(String key, long height) {
    return table.key('v').text(key).bits(~height);
  }

  private ByteWriter versionKey(Write write, Position at) {
    return versions(write.key(), at.height()).bits(~at.index());
  }

  private ByteWriter positionKey(UUID id) {
    return withId(table.key('p'), id);
  }

  private ByteWriter undoneKey(Write write, Position at) {
    return withId(table.key('u').bits(at.height()).bits(at.index()), write.id());
  }

  private static ByteWriter withId(ByteWriter key, UUID id) {
    return key.bits(id.getMostSignificantBits()).bits(id.getLeastSignificantBits());
  }
}
