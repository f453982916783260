package folkmoot.node.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitFailure;
import folkmoot.protocol.split.Splits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Encodes the splits of a keyspace in its catalog entry. {@code former} has the {@code number} of
 * each earlier layout, and its {@code seals} as {@code [term, index, base of versions, position]}.
 * {@code split} describes a running split, and {@code splitFailure} says why the last one was
 * cancelled. {@code formerPartitions} and {@code inherited} come from a restore.
 */
final class SplitCodec {
  private SplitCodec() {}

  static void write(Splits splits, ObjectNode json) {
    json.remove(List.of("former", "split", "splitFailure", "formerPartitions", "inherited"));
    for (int count : splits.restored().formerPartitions())
      json.withArrayProperty("formerPartitions").add(count);
    for (long last : splits.restored().inherited()) json.withArrayProperty("inherited").add(last);
    for (Splits.Former former : splits.former()) {
      ArrayNode seals =
          json.withArrayProperty("former")
              .addObject()
              .put("number", former.number())
              .putArray("seals");
      former
          .seals()
          .forEach(seal ->
              seals
                  .addArray()
                  .add(seal.term())
                  .add(seal.index())
                  .add(seal.versionBase())
                  .add(seal.position()));
    }
    splits
        .running()
        .ifPresent(split ->
            json.putObject("split")
                .put("number", split.number())
                .put("partitions", split.partitions())
                .put("switching", split.isSwitching()));
    splits.failure().ifPresent(failure -> json.put("splitFailure", failure.name()));
  }

  static Splits read(JsonNode json) {
    List<Splits.Former> former = new ArrayList<>();
    for (JsonNode layout : json.path("former")) {
      List<Seal> seals = new ArrayList<>();
      for (JsonNode seal : layout.required("seals"))
        seals.add(
            new Seal(
                seal.required(0).asLong(),
                seal.required(1).asLong(),
                seal.required(2).asLong(),
                seal.required(3).asLong()));
      former.add(new Splits.Former(layout.required("number").asLong(), seals));
    }
    List<Integer> counts = new ArrayList<>();
    json.path("formerPartitions").forEach(count -> counts.add(count.asInt()));
    List<Long> inherited = new ArrayList<>();
    json.path("inherited").forEach(last -> inherited.add(last.asLong()));
    return new Splits(
        former,
        Optional.ofNullable(json.get("split")).map(SplitCodec::running),
        Optional.ofNullable(json.get("splitFailure"))
            .map(name -> SplitFailure.valueOf(name.asText())),
        new Splits.Restored(counts, inherited));
  }

  private static Splits.Running running(JsonNode json) {
    return new Splits.Running(
        json.required("number").asLong(),
        json.required("partitions").asInt(),
        json.required("switching").asBoolean());
  }
}
