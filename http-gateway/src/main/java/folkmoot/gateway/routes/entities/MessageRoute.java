package folkmoot.gateway.routes.entities;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Tells what has become of a parked command after its retry. Its id changes each time it is parked,
 * but its nonce stays.
 */
record MessageRoute(RouteDependencies shared) {
  /** Describes a stream in which a message can wait. */
  private record Queue(String place, String stream, Function<byte[], Message> decoder) {}

  /** Holds the search of one request. */
  private record Lookup(QueueRequest request, int partition, EntityId entity, String nonce) {
    CompletionStage<JsonWriter> in(List<Queue> queues) {
      if (queues.isEmpty()) return CompletableFuture.completedFuture(place("gone"));
      Queue queue = queues.getFirst();
      QueueRequest.Search search =
          new QueueRequest.Search(
              StreamKeys.events(queue.stream()), partition, 1, item -> isWanted(queue, item));
      return request
          .search(search, new QueueRequest.Place(partition, ""))
          .thenCompose(page -> {
            if (!page.events().isEmpty())
              return CompletableFuture.completedFuture(found(queue, page.events().getFirst()));
            return page.next().isPresent()
                ? CompletableFuture.completedFuture(place("unknown"))
                : in(queues.subList(1, queues.size()));
          });
    }

    private boolean isWanted(Queue queue, ScanRange.Item item) {
      Message message = queue.decoder().apply(StreamEvent.of(item).data());
      return message.to().equals(entity) && nonceOf(message).equals(nonce);
    }
  }

  static String nonceOf(Message message) {
    return HexFormat.of().toHexDigits(message.nonce());
  }

  CompletionStage<HttpResponse> serve(RequestInfo info, EntityId entity, String nonce)
      throws BadRequest {
    ServiceQuery query = new ServiceQuery(info.target().parameters());
    query.allow();
    if (!nonce.matches("[0-9a-f]{16}"))
      throw BadRequest.bad(
          "A nonce has 16 hexadecimal digits: take it from the list of parked commands",
          "invalid_id");
    QueueRequest request = new QueueRequest(shared, info, query);
    int partition = EntityKeys.partitionOf(EntityRoute.groupOf(info, entity));
    // A message moves only in this order, so it cannot pass the search unseen.
    List<Queue> queues =
        List.of(
            new Queue(
                "calls", EntityKeys.calls(entity.type()), data -> Call.decode(data).onFailure()),
            new Queue("inbox", EntityKeys.inbox(entity.type()), Message::decode),
            new Queue("parked", EntityKeys.PARKED, data -> Parked.decode(data).message()));
    return request.respond(
        new Lookup(request, partition, entity, nonce)
            .in(queues)
            .thenCompose(body -> request.answer(200, body)));
  }

  private static JsonWriter place(String name) {
    return new JsonWriter(64).field("place", name);
  }

  private static JsonWriter found(Queue queue, QueueRequest.Event event) {
    if (!queue.stream().equals(EntityKeys.PARKED)) return place(queue.place());
    StreamEvent stored = StreamEvent.of(event.item());
    return place(queue.place())
        .field("id", ParkedRoute.idOf(event.partition(), stored))
        .field("error", Parked.decode(stored.data()).error());
  }
}
