package folkmoot.deploy.check;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.engine.Feature;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** This class knows which keyspaces each workload can judge. */
final class WorkloadNeeds {
  private record Need(String workload, String text, boolean isMet) {}

  private WorkloadNeeds() {}

  /**
   * Refuses a workload that cannot judge the keyspace with this description.
   *
   * @throws Failure with what the workload needs, and the workloads that are allowed
   */
  static void require(String workload, JsonNode description) {
    List<Need> needs = needs(description);
    List<String> allowed = needs.stream().filter(Need::isMet).map(Need::workload).toList();
    for (Need need : needs)
      if (need.workload().equals(workload) && !need.isMet())
        throw Failure.usage(
            String.format(
                Locale.ROOT,
                "the workload %s needs %s, but %s is %s; with it, --workload may be %s",
                workload,
                need.text(),
                description.path("name").asText(),
                kind(description),
                String.join(", ", allowed)));
  }

  private static List<Need> needs(JsonNode description) {
    Offer offer = Offer.of(description);
    KeyspaceContent content = content(description);
    boolean hasKeys = content == KeyspaceContent.KEYS && !isNamed(description, Keyspace.SERVICES);
    boolean hasPuts = hasKeys && offer.has(Feature.READ) && offer.has(Feature.PUT);
    return List.of(
        new Need(
            "keys",
            "entities, or keys with read levels and puts that replace the whole value",
            content == KeyspaceContent.ENTITIES
                || (hasPuts && !offer.levels().isEmpty() && !mergesFields(description))),
        new Need(
            "transactions",
            "keys with transactions, batches and increments",
            hasKeys
                && Stream.of(Feature.READ, Feature.TRANSACTION, Feature.BATCH, Feature.INCREMENT)
                    .allMatch(offer::has)),
        new Need(
            "streams",
            "a keyspace of streams, or no --keyspace",
            content == KeyspaceContent.STREAMS || isNamed(description, Keyspace.DEFAULT)),
        new Need("locks", "no keyspace", true),
        new Need("counters", "a crdt keyspace", hasKeys && offer.has(Feature.CRDT_OPERATION)));
  }

  private static String kind(JsonNode description) {
    if (isNamed(description, Keyspace.SERVICES)) return "internal";
    String keyspace = "a " + description.path("strategy").asText() + " keyspace";
    return keyspace
        + (mergesFields(description)
            ? " that merges by field"
            : " of " + content(description).label());
  }

  private static KeyspaceContent content(JsonNode description) {
    return KeyspaceContent.of(description.path(KeyspaceContent.OPTION).asText());
  }

  private static boolean mergesFields(JsonNode description) {
    return description.path("conflicts").asText().equals("merge");
  }

  private static boolean isNamed(JsonNode description, String name) {
    return description.path("name").asText().equals(name);
  }
}
