package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterClient.Reply;
import folkmoot.deploy.client.HttpAnswer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Moves a consumer past its next event, by the routes with which it reads. */
record EventSkip(ClusterClient client, String feed) {
  private static final int PAGE = 1000;

  /**
   * Returns the partitions in which the consumer has unread events, of which the first is meant.
   */
  List<Integer> partitionsBehind(Predicate<Reply> isMeant) {
    int partitions = read(0, 1).answer().json().path("partitions").asInt();
    return IntStream.range(0, partitions)
        .filter(partition -> next(partition).filter(isMeant).isPresent())
        .boxed()
        .toList();
  }

  /** Returns a page that has only the next event. It passes the positions that have none. */
  Optional<Reply> next(int partition) {
    int limit = PAGE;
    while (true) {
      Reply reply = read(partition, limit);
      JsonNode page = reply.answer().json();
      int events = page.path("events").size();
      if (events == 1) return Optional.of(reply);
      if (events > 1) limit = Math.min(limit, events) / 2;
      else if (!page.path("more").asBoolean()) return Optional.empty();
      else {
        // The consumer itself may have passed them meanwhile.
        HttpAnswer stored = pass(reply).answer();
        if (stored.status() != 412) EntitySubcommand.requireOk(stored);
        limit = Math.min(PAGE, 2 * limit);
      }
    }
  }

  private Reply read(int partition, int limit) {
    Reply reply = client.read(feed + "?partition=" + partition + "&limit=" + limit);
    EntitySubcommand.requireOk(reply.answer());
    return reply;
  }

  Reply pass(Reply page) {
    return client.write(
        "PUT", feed + "?token=" + page.answer().json().path("token").asText(), new byte[0]);
  }
}
