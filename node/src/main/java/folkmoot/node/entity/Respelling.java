package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.entity.EntityType;
import folkmoot.entity.json.Java17Json;
import folkmoot.entity.json.SortedJson;
import folkmoot.entity.json.TypeJson;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.once.Digest;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes the retry of a command whose first attempt had a client or a host of another Java. */
final class Respelling {
  private Respelling() {}

  /**
   * Tells whether a retry has one of these digests in any spelling of its numbers.
   *
   * @param request the digest that the gateway has made of the first attempt
   * @param sorted the digest that its host has made
   */
  static boolean matches(
      EntityType<?, ?, ?> type, Message retry, Digest request, Optional<Digest> sorted) {
    byte[] name = utf8(retry.command());
    for (byte[] body : Java17Json.spellings(retry.body())) {
      if (request.equals(Digest.of(utf8("POST"), utf8("entities"), name, body))) return true;
      if (sorted.isPresent()
          && sortedTexts(type, retry.command(), body)
              .anyMatch(text -> sorted.get().equals(Digest.of(name, utf8(text))))) return true;
    }
    return false;
  }

  private static Stream<String> sortedTexts(EntityType<?, ?, ?> type, String name, byte[] body) {
    Optional<? extends Class<?>> command = type.command(name);
    if (command.isEmpty()) return Stream.empty();
    SortedJson sorted = TypeJson.of(type).sorted();
    return Stream.of(sorted, sorted.withShortestDigits())
        .flatMap(form ->
            Stream.of(form.of(command.get(), body), form.withoutDefaults(command.get(), body)))
        .flatMap(Optional::stream);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(UTF_8);
  }
}
