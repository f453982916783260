import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs the commands of ClientProcess with the Java client. */
final class Driver {
  private static final PrintStream OUT = new PrintStream(System.out, true, UTF_8);
  private static Folkmoot store;

  public static void main(String[] arguments) throws Exception {
    var lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line; (line = lines.readLine()) != null; ) {
      try {
        OUT.println(run(line.split("\t", -1)));
      } catch (Folkmoot.Failure failure) {
        OUT.println(failure.answer.status() + " " + failure.code + " " + failure.outcome);
      } catch (IllegalArgumentException refused) {
        OUT.println("invalid");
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
                  words.length > 3 ? Map.of(words[3], words[4]) : Map.of())
              .status();
      case "delete" -> store.delete(words[1]).isPresent() ? "deleted" : "missing";
      case "increment" -> store.increment(words[1], 1).json().raw("value");
      case "watch" -> {
        store.watch(words[1], words[2], Driver::print);
        yield "ended";
      }
      default -> throw new IllegalStateException(words[0]);
    };
  }

  private static boolean print(Folkmoot.Event event) {
    if (event.type().equals("put"))
      OUT.println(event.json().string("key") + "=" + event.json().raw("value"));
    return !event.type().equals("delete");
  }
}
