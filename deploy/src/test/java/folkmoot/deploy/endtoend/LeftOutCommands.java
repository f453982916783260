package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.deploy.endtoend.RecordedRequest.Answer;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A node that lacks processor time leaves commands out of a bundle, and a client sends them again.
 */
final class LeftOutCommands {
  private LeftOutCommands() {}

  /** Returns the answer with a result for each command that it has left out. */
  static Answer complete(RecordedRequest request, Answer answer, int port)
      throws IOException, InterruptedException {
    if (!request.target().contains("/bundles/commands") || answer.status() != 200) return answer;
    List<Bundle.Item> commands =
        BundleCodec.read(Bundle.Kind.COMMANDS, request.body().getBytes(ISO_8859_1));
    List<Bundle.Result> results = new ArrayList<>();
    for (Bundle.Result result : resultsOf(answer)) {
      int at = result.position();
      Bundle.Result last = isLeftOut(result) ? sendAgain(request, commands.get(at), port) : result;
      results.add(new Bundle.Result(at, last.status(), last.number(), last.body()));
    }
    byte[] frame = BundleCodec.write(new Bundle.Results("", results));
    return new Answer(answer.status(), answer.headers(), new String(frame, ISO_8859_1));
  }

  private static Bundle.Result sendAgain(RecordedRequest first, Bundle.Item command, int port)
      throws IOException, InterruptedException {
    String body = new String(BundleCodec.write(List.of(command)), ISO_8859_1);
    AtomicReference<Bundle.Result> result = new AtomicReference<>();
    Poll.until(
        () -> "a turn that takes " + command.key(),
        () -> {
          Map<String, String> headers = new TreeMap<>(first.headers());
          headers.put("idempotency-key", UUID.randomUUID().toString());
          RecordedRequest again =
              new RecordedRequest(first.method(), first.target(), headers, body, null);
          result.set(resultsOf(again.send(port)).getFirst());
          return !isLeftOut(result.get());
        });
    return result.get();
  }

  private static boolean isLeftOut(Bundle.Result result) {
    return result.status() == Bundle.Result.SEND_ALONE;
  }

  private static List<Bundle.Result> resultsOf(Answer answer) {
    List<Bundle.Result> results = new ArrayList<>();
    ByteBuffer frames = ByteBuffer.wrap(answer.body().getBytes(ISO_8859_1));
    while (frames.hasRemaining())
      results.addAll(BundleCodec.readFrame(frames).orElseThrow().results());
    results.sort(Comparator.comparingInt(Bundle.Result::position));
    return results;
  }
}
