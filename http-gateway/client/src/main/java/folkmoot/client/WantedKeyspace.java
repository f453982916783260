package folkmoot.client;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.transport.Response;
import folkmoot.entity.json.ValueJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Creates a keyspace, or compares the one that exists with the wanted settings. */
final class WantedKeyspace {
  private static final String EXISTS = "keyspace_exists";

  /** A node tells each level by one of its names. */
  private static final List<Set<String>> LEVELS =
      List.of(
          Set.of("majority", "strong", "quorum"),
          Set.of("local_majority", "session", "local_quorum"),
          Set.of("one", "1"),
          Set.of("one", "eventual"),
          Set.of("two", "2"),
          Set.of("three", "3"));

  private WantedKeyspace() {}

  /** It looks first, because an application may have the right to use a keyspace and no other. */
  static CompletableFuture<Void> ensure(
      FolkmootClient client, String name, Map<String, ?> settings) {
    Map<String, ?> wanted = new LinkedHashMap<>(settings);
    return compare(client, name, wanted)
        .exceptionallyCompose(missing -> {
          require(missing, "keyspace_not_found");
          return client
              .createKeyspace(name, wanted)
              .exceptionallyCompose(createdMeanwhile -> {
                require(createdMeanwhile, EXISTS);
                return compare(client, name, wanted);
              });
        });
  }

  private static void require(Throwable failure, String code) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (!(cause instanceof FolkmootException refused && refused.code().equals(code)))
      throw new CompletionException(cause);
  }

  private static CompletableFuture<Void> compare(
      FolkmootClient client, String name, Map<String, ?> wanted) {
    return client
        .call("GET", "/v1/keyspaces/" + Text.escaped(name), null)
        .thenAccept(found ->
            wanted.forEach((setting, value) -> {
              String given = text(ValueJson.MAPPER.valueToTree(value));
              String present = text(found.path(setting));
              if (!given.equals(present)
                  && !areSynonyms(setting, given, present)
                  && !isFormer(setting, given, found)) throw differs(name, setting, present, given);
            }));
  }

  private static boolean isFormer(String setting, String given, JsonNode keyspace) {
    if (!setting.equals("partitions")) return false;
    for (JsonNode former : keyspace.path("formerPartitions"))
      if (former.asText().equals(given)) return true;
    return false;
  }

  private static boolean areSynonyms(String setting, String given, String present) {
    return Set.of("r", "w").contains(setting)
        && LEVELS.stream().anyMatch(names -> names.contains(given) && names.contains(present));
  }

  /** A count may be given as a number or as text, and members in any order. */
  private static String text(JsonNode setting) {
    if (!setting.isArray()) return setting.isMissingNode() ? "not set" : setting.asText();
    TreeSet<String> members = new TreeSet<>();
    setting.forEach(member -> members.add(member.asText()));
    return members.toString();
  }

  private static FolkmootException differs(
      String name, String setting, String present, String given) {
    String error =
        "The keyspace " + name + " exists, but " + setting + " is " + present + ", not " + given;
    return FolkmootException.of(
        new Response(
            409,
            Map.of(),
            Values.plain(Map.of("error", error, "code", EXISTS, "outcome", "not_applied"))));
  }
}
