import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows the three duties of a participant of sagas, with one account.
 *
 * <pre>
 * java Participant.java [PORT [BALANCE]]    9000 and 100 by default; the port 0 is any free one
 *
 * POST /charges {"amount":30}    the action; 402 if the balance is too low
 * POST /refunds                  its compensation
 * GET  /balance                  {"balance":70,"charged":30}
 * </pre>
 *
 * <p>This example keeps its state in memory and serves one request at a time. A real participant
 * changes all four fields in one durable transaction before it answers.
 */
public final class Participant {
  private static final Pattern AMOUNT = Pattern.compile("\"amount\"\\s*:\\s*(\\d{1,9})\\s*[,}]");

  private record Answer(int status, String json) {
    static Answer error(int status, String text) {
      return new Answer(status, "{\"error\":\"" + text + "\"}");
    }
  }

  private final Map<String, Answer> answersByKey = new HashMap<>();
  private final Map<String, Long> chargesByStep = new HashMap<>();
  private final Set<String> compensatedSteps = new HashSet<>();
  private long balance;

  private Participant(long balance) {
    this.balance = balance;
  }

  private Answer answer(String request, String key, String step, String body) {
    if (request.equals("GET /balance")) return account();
    boolean isAction = request.equals("POST /charges");
    if (!isAction && !request.equals("POST /refunds"))
      return Answer.error(404, "use POST /charges, POST /refunds or GET /balance");
    if (key == null || step == null)
      return Answer.error(400, "the headers Idempotency-Key and Saga-Step are required");
    // Duty 1: the same key gets the same answer and has one effect.
    return answersByKey.computeIfAbsent(key, first -> isAction ? charge(step, body) : refund(step));
  }

  private Answer refund(String step) {
    // Duty 2: a compensation succeeds and is remembered, even if its action never happened.
    // It finds the action by the step, since the answer to the action may have been lost.
    compensatedSteps.add(step);
    Long charged = chargesByStep.remove(step);
    if (charged != null) balance += charged;
    return account();
  }

  private Answer charge(String step, String body) {
    // Duty 3: an action that arrives after its compensation is rejected.
    if (compensatedSteps.contains(step)) return Answer.error(409, "this step was compensated");
    Matcher field = AMOUNT.matcher(body);
    if (!field.find()) return Answer.error(400, "amount must be a whole number of 1 to 9 digits");
    long amount = Long.parseLong(field.group(1));
    if (amount > balance) return Answer.error(402, "the balance is too low");
    balance -= amount;
    chargesByStep.put(step, amount);
    return account();
  }

  private Answer account() {
    long charged = chargesByStep.values().stream().mapToLong(Long::longValue).sum();
    return new Answer(200, "{\"balance\":" + balance + ",\"charged\":" + charged + "}");
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Answer answer =
          answer(
              exchange.getRequestMethod() + " " + exchange.getRequestURI().getRawPath(),
              exchange.getRequestHeaders().getFirst("Idempotency-Key"),
              exchange.getRequestHeaders().getFirst("Saga-Step"),
              new String(exchange.getRequestBody().readNBytes(64 << 10), UTF_8));
      byte[] json = answer.json().getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(answer.status(), json.length);
      exchange.getResponseBody().write(json);
    }
  }

  public static void main(String[] arguments) {
    try {
      int port = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 9000;
      long balance = arguments.length > 1 ? Long.parseLong(arguments[1]) : 100;
      HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
      server.createContext("/", new Participant(balance)::handle);
      server.start();
      System.out.println("listening on http://127.0.0.1:" + server.getAddress().getPort());
    } catch (IOException | IllegalArgumentException refused) {
      System.err.println(refused.getMessage() + "; use: java Participant.java [PORT [BALANCE]]");
      System.exit(2);
    }
  }
}
