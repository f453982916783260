package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.split.AncestorRule;
import folkmoot.protocol.stream.Slices;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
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

  boolean wants(StreamEvent event) {
    String id = StreamKeys.idOf(event.stream());
    return StreamKeys.isOfChanges(event.stream()) == changes
        && id.startsWith(prefix)
        && slices.contains(id)
        && (tag.isEmpty() || hasTag(event.data(), tag.get()));
  }

  private static boolean hasTag(byte[] data, String tag) {
    // The depth was checked when the event was appended.
    JsonReader reader = new JsonReader(data, Integer.MAX_VALUE);
    try {
      if (!reader.skipIf('{') || reader.skipIf('}')) return false;
      do {
        boolean isTags = isText(reader, "tags");
        reader.require(':');
        if (isTags) return reader.skipIf('[') && hasText(reader, tag);
        reader.skipValue();
      } while (reader.skipIf(','));
      return false;
    } catch (InvalidJson noListOfTexts) {
      return false;
    }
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
