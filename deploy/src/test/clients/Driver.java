import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the commands of ClientProcess with the Java client. */
final class Driver {
  private static final PrintStream OUT = new PrintStream(System.out, true, UTF_8);
  private static Folkmoot store;

  public static void main(String[] arguments) throws Exception {
    var lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line; (line = lines.readLine()) != null; ) {
      try {
        OUT.println(
            run(Stream.of(line.split("\t", -1)).map(Driver::unescape).toArray(String[]::new)));
      } catch (Folkmoot.Failure failure) {
        OUT.println(failure.answer.status() + " " + failure.code + " " + failure.outcome);
      } catch (IllegalArgumentException refused) {
        OUT.println(refused.toString().contains("secret") ? refused : "invalid");
      }
    }
  }

  private static Object run(String[] words) throws Exception {
    return switch (words[0]) {
      case "connect" -> {
        store =
            new Folkmoot(List.of(words[1].split(",")))
                .keyspace(words[2])
                .timeout(Duration.ofMillis(Long.parseLong(words[3])))
                .idempotencyKeys(Boolean.parseBoolean(words[4]));
        if (!words[5].isEmpty()) store.token(words[5]);
        if (!words[6].isEmpty()) store.ca(Path.of(words[6]));
        yield "connected";
      }
      case "get" ->
          store
              .get(words[1], Map.of("consistency", "session"))
              .map(found -> found.json().raw("value"))
              .orElse("missing");
      case "put" ->
          store
              .put(
                  words[1],
                  words[2],
                  Map.of(),
                  words.length > 3 ? Collections.singletonMap(words[3], words[4]) : Map.of())
              .status();
      case "delete" -> store.delete(words[1]).isPresent() ? "deleted" : "missing";
      case "increment" -> store.increment(words[1], 1).json().raw("value");
      case "call" -> {
        var query =
            words.length > 4
                ? Collections.singletonMap(words[4], words[5])
                : Map.<String, String>of();
        var answer = store.call(words[1], words[2], words[3], query, Map.of());
        yield answer.status() + " " + (answer.json().raw("items").split("\"key\":", -1).length - 1);
      }
      case "share" -> {
        var threads = Executors.newFixedThreadPool(8);
        var results =
            IntStream.range(0, 8)
                .mapToObj(
                    number ->
                        CompletableFuture.supplyAsync(() -> works(words[1] + number), threads))
                .toList();
        threads.shutdown();
        yield results.stream().filter(CompletableFuture::join).count();
      }
      case "watch" -> {
        store.watch(words[1], words[2], Driver::print);
        yield "ended";
      }
      default -> throw new IllegalStateException(words[0]);
    };
  }

  private static String unescape(String word) {
    return word.equals("<unset>")
        ? null
        : Pattern.compile("<([0-9a-f]{4})>")
            .matcher(word)
            .replaceAll(code -> "" + (char) Integer.parseInt(code.group(1), 16));
  }

  private static boolean works(String key) {
    store.put(key, '"' + key + '"');
    return IntStream.range(0, 10)
        .allMatch(i -> store.get(key).orElseThrow().json().string("value").equals(key));
  }

  private static boolean print(Folkmoot.Event event) {
    if (event.type().equals("put"))
      OUT.println(event.json().string("key") + "=" + event.json().raw("value"));
    return !event.type().equals("delete");
  }
}
