package folkmoot.client;

import folkmoot.client.transport.Repeat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads and updates one CRDT value.
 *
 * @param route makes a call from a method and the rest of the path after the key
 */
record CrdtKey(
    Calls calls, BiFunction<String, String, Call> route, String type, Consistency nodes) {
  CrdtKey at(Consistency other) {
    return new CrdtKey(calls, route, type, other);
  }

  /** Sends an operation once: it may be applied twice otherwise, or undo a later one. */
  CompletableFuture<Void> update(String op, Supplier<Map<String, Object>> fields) {
    return calls.ask(
        () -> {
          Map<String, Object> body = new LinkedHashMap<>(fields.get());
          body.put("type", type);
          body.put("op", op);
          Call call = route.apply("POST", "/ops");
          return Call.of("POST", call.path(), Values.plain(body), call.place())
              .repeated(Repeat.NEVER)
              .withParameter("w", nodes);
        },
        response -> null);
  }

  CompletableFuture<Void> updateWith(String op, Object value) {
    return update(op, () -> Map.of("value", calls.values().raw(value)));
  }

  /** Reads the JSON text of the value; {@code absent} stands for a key that does not exist. */
  <T> CompletableFuture<T> read(String absent, Function<String, T> parse) {
    return calls.toUser(
        calls.run(() -> nodes.addTo(route.apply("GET", ""))),
        response -> {
          if (!response.isOk()) return parse.apply(absent);
          Fields found = Fields.of(response.body());
          if (!found.text("type").equals(type))
            throw FolkmootException.refused(
                "another_type",
                "The key is no " + type + ", but has the type \"" + found.text("type") + "\"",
                null);
          try {
            return parse.apply(found.json("value"));
          } catch (FolkmootException unfit) {
            throw unfit.at(found.text("key"), "");
          }
        });
  }

  <T> CompletableFuture<List<T>> readList(ValueType<T> element) {
    return read(
        "[]",
        json ->
            Fields.elements(json).stream()
                .map(each -> calls.values().read(each, element))
                .toList());
  }
}
