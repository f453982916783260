package orders;

import folkmoot.client.Change;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Publishers;
import folkmoot.client.Versioned;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Sends the page the open orders, and then every change. The page keeps the highest version of each
 * order.
 */
@RestController
class LiveOrders {
  private final KeyspaceClient shop;

  LiveOrders(KeyspaceClient shop) {
    this.shop = shop;
  }

  @GetMapping("/open-orders")
  SseEmitter follow() {
    SseEmitter page = new SseEmitter(Duration.ofHours(1).toMillis());
    AtomicBoolean hasBegun = new AtomicBoolean();
    // The watch begins first, so no change falls between the two.
    forEach(
        shop.watch(Orders.TYPE, ""),
        page,
        change -> {
          if (!hasBegun.getAndSet(true))
            forEach(
                shop.find(Orders.TYPE, "open", "yes"),
                page,
                order -> send(page, SseEmitter.event().data(order)));
          if (change.kind() == Change.Kind.PUT)
            send(
                page,
                SseEmitter.event()
                    .data(new Versioned<>(change.key(), change.value(), change.version())));
          else send(page, SseEmitter.event().comment("alive"));
        });
    return page;
  }

  /** It fails when the page has gone, which ends the subscription. */
  private static void send(SseEmitter page, SseEmitter.SseEventBuilder event) {
    try {
      page.send(event);
    } catch (IOException gone) {
      throw new UncheckedIOException(gone);
    }
  }

  /** After a failure, the browser connects again. */
  private static <T> void forEach(Flow.Publisher<T> items, SseEmitter page, Consumer<T> action) {
    var _ =
        Publishers.forEach(items, action)
            .whenComplete(
                (end, failure) -> {
                  if (failure != null) page.complete();
                });
  }
}
