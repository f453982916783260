package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Lists the versions of a type to which some host of a partition has had a migration. By that,
 * later code sees that it lacks a step.
 */
public record StepList(SortedSet<Integer> versions) {
  public static final StepList NONE = new StepList(new TreeSet<>());

  public StepList {
    versions = Collections.unmodifiableSortedSet(new TreeSet<>(versions));
  }

  public static String key(String type) {
    return KeyKind.MIGRATIONS.prefix + type;
  }

  public StepList with(Set<Integer> more) {
    SortedSet<Integer> all = new TreeSet<>(versions);
    all.addAll(more);
    return new StepList(all);
  }

  public byte[] encode() {
    ByteWriter into = new ByteWriter();
    return into.list(List.copyOf(versions), version -> into.number(version)).toBytes();
  }

  /** Takes no bytes for a key that is absent. */
  public static StepList decode(byte[] bytes) {
    return bytes.length == 0
        ? NONE
        : ByteReader.readAll(
            bytes, from -> new StepList(new TreeSet<>(from.list(from::smallNumber))));
  }
}
