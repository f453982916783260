package folkmoot.gateway.routes.services;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.stream.Slices;
import java.util.Optional;

/** Holds which streams of a keyspace a subscription wants. All of them are in one partition. */
record StreamFilter(int partition, String prefix, Slices slices) {
  static final StreamFilter NONE = new StreamFilter(0, "", Slices.ALL);

  static StreamFilter of(ServiceQuery query, int partitions) throws BadRequest {
    String prefix = query.text("prefix").orElse("");
    if (!prefix.isEmpty())
      Names.require(prefix, Names.MAX_BYTES, "The prefix", "invalid_parameter");
    Slices slices = slices(query.text("slices"));
    if (query.text("partition").isPresent() && query.text("slices").isEmpty())
      return new StreamFilter((int) query.number("partition", 0, partitions - 1), prefix, slices);
    int partition = Slices.partitionOf(slices.min(), partitions);
    if (partition != Slices.partitionOf(slices.max(), partitions))
      throw BadRequest.bad(
          "A subscription follows one of the "
              + partitions
              + " partitions: name it, or slices within one range of "
              + Slices.COUNT / partitions,
          "cross_group");
    if (query.number("partition", 0, partitions - 1, partition) != partition)
      throw BadRequest.bad("These slices are in the partition " + partition, "invalid_parameter");
    return new StreamFilter(partition, prefix, slices);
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

  boolean wants(String stream) {
    return stream.startsWith(prefix) && slices.contains(stream);
  }
}
