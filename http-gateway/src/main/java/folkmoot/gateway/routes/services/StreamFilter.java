package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.split.AncestorRule;
import folkmoot.protocol.stream.Slices;
import folkmoot.protocol.stream.StreamKeys;
import java.util.Arrays;
import java.util.Optional;

/**
 * Holds which events of a keyspace a subscription wants. All of them are in one partition.
 *
 * @param tag one of the texts in the list "tags" of their data
 * @param changes true for the changes of keys at streams, instead of their events
 */
record StreamFilter(
    int partition, String prefix, Slices slices, Optional<String> tag, boolean changes) {
  static final StreamFilter NONE = new StreamFilter(0, "", Slices.ALL, Optional.empty(), false);

  static StreamFilter of(ServiceQuery query, Keyspace keyspace, AncestorRule rule)
      throws BadRequest {
    int partitions = keyspace.groups().size();
    if (rule.refusesSubscription(
        query.text("partition").isPresent(),
        query.text("slices").isPresent(),
        !keyspace.splits().formerPartitions().isEmpty()))
      throw new BadRequest(
          409,
          "The keyspace was split, so its partitions have other streams than before. In place of partition, name slices within one range of "
              + Slices.COUNT / partitions,
          "partitions_changed");
    String prefix = query.text("prefix").orElse("");
    if (!prefix.isEmpty())
      Names.require(prefix, StreamKeys.MAX_NAME_BYTES, "The prefix", "invalid_parameter");
    Slices slices = slices(query.text("slices"));
    return new StreamFilter(
        partition(query, slices, partitions),
        prefix,
        slices,
        query.text("tag"),
        query.flag("changes", false));
  }

  private static int partition(ServiceQuery query, Slices slices, int partitions)
      throws BadRequest {
    if (query.text("partition").isPresent() && query.text("slices").isEmpty())
      return (int) query.number("partition", 0, partitions - 1);
    int partition = Slices.partitionOf(slices.min(), partitions);
    if (partition != Slices.partitionOf(slices.max(), partitions))
      throw BadRequest.bad(
          "A subscription follows one of the "
              + partitions
              + " partitions: name slices within one range of "
              + Slices.COUNT / partitions,
          "cross_group");
    if (query.number("partition", 0, partitions - 1, partition) != partition)
      throw BadRequest.bad("These slices are in the partition " + partition, "invalid_parameter");
    return partition;
  }

  private static Slices slices(Optional<String> text) throws BadRequest {
    if (text.isEmpty()) return Slices.ALL;
    if (text.get().matches("[0-9]{1,4}-[0-9]{1,4}")) {
      String[] ends = text.get().split("-", -1);
      Slices slices = new Slices(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]));
      if (slices.min() <= slices.max() && slices.max() < Slices.COUNT) return slices;
    }
    throw BadRequest.bad(
        "The parameter slices must be MIN-MAX, with 0 <= MIN <= MAX <= 1023", "invalid_parameter");
  }

  boolean wantsStream(String stream) {
    String id = StreamKeys.idOf(stream);
    return StreamKeys.isOfChanges(stream) == changes
        && id.startsWith(prefix)
        && slices.contains(id);
  }

  boolean wantsTags(byte[] data) {
    if (tag.isEmpty()) return true;
    JsonReader reader = reader(data);
    try {
      return findTags(reader) && reader.skipIf('[') && hasText(reader, tag.get());
    } catch (InvalidJson noListOfTexts) {
      return false;
    }
  }

  /** Returns data that have the same tags as these, and nothing else. */
  static byte[] tagsOf(byte[] data) {
    JsonReader reader = reader(data);
    JsonWriter tags = new JsonWriter(40);
    try {
      if (!findTags(reader)) return tags.toBytes();
      int begin = reader.offset();
      reader.skipValue();
      return tags.raw("tags", Arrays.copyOfRange(data, begin, reader.offset())).toBytes();
    } catch (InvalidJson noObject) {
      return tags.toBytes();
    }
  }

  /** The depth was checked when the event was appended. */
  private static JsonReader reader(byte[] data) {
    return new JsonReader(data, Integer.MAX_VALUE);
  }

  /** Returns true if the reader now stands before the value of the field "tags". */
  private static boolean findTags(JsonReader reader) throws InvalidJson {
    if (!reader.skipIf('{') || reader.skipIf('}')) return false;
    do {
      boolean isTags = isText(reader, "tags");
      reader.require(':');
      if (isTags) return true;
      reader.skipValue();
    } while (reader.skipIf(','));
    return false;
  }

  private static boolean hasText(JsonReader list, String wanted) throws InvalidJson {
    if (list.skipIf(']')) return false;
    do {
      if (isText(list, wanted)) return true;
    } while (list.skipIf(','));
    return false;
  }

  /** Reads a value. No other kind of value, nor half a surrogate pair, hides what follows. */
  private static boolean isText(JsonReader reader, String wanted) throws InvalidJson {
    int begin = reader.offset();
    try {
      return reader.string().equals(wanted);
    } catch (InvalidJson refused) {
      if (reader.offset() == begin) reader.skipValue();
      return false;
    }
  }
}
