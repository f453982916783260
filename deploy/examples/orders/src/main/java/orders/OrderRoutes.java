package orders;

import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Range;
import folkmoot.client.SortKey;
import folkmoot.client.Versioned;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderRoutes {
  private final KeyspaceClient shop;

  OrderRoutes(KeyspaceClient shop) {
    this.shop = shop;
  }

  @PostMapping("/stock/{sku}")
  CompletableFuture<Stock.Article> add(@PathVariable String sku, @RequestBody Stock.Add add) {
    return shop.entity(Stock.TYPE, sku).ask(add);
  }

  @GetMapping("/stock/{sku}")
  CompletableFuture<ResponseEntity<Stock.Article>> article(@PathVariable String sku) {
    return shop.entity(Stock.TYPE, sku).state().thenApply(ResponseEntity::of);
  }

  /**
   * The customer chooses the id, and so can repeat the request. The order goes on after the answer.
   */
  @PutMapping("/orders/{id}")
  CompletableFuture<Orders.Order> place(@PathVariable String id, @RequestBody Orders.Place place) {
    return shop.entity(Orders.TYPE, id).ask(place);
  }

  /** Its cursor is null on the last page. */
  record OrderPage(List<Versioned<Orders.Order>> orders, String cursor) {}

  /** Lists the orders of a customer, the newest first. */
  @GetMapping("/customers/{customer}/orders")
  CompletableFuture<OrderPage> orders(
      @PathVariable String customer,
      @RequestParam(defaultValue = "20") int limit,
      @RequestParam(required = false) String cursor) {
    Range newestFirst = Range.prefix(SortKey.of(customer)).reverse();
    return shop.findPage(Orders.TYPE, "by-customer", newestFirst, limit, cursor)
        .thenApply(page -> new OrderPage(page.items(), page.cursor().orElse(null)));
  }

  /** Waits until the order is paid or cancelled. */
  @GetMapping("/orders/{id}/result")
  CompletableFuture<Orders.Order> result(@PathVariable String id) {
    return shop.entity(Orders.TYPE, id).await(Orders.Order::finished, Duration.ofSeconds(25));
  }

  @ExceptionHandler
  ResponseEntity<Map<String, String>> failed(FolkmootException failure) {
    return ResponseEntity.status(failure.status() == 0 ? 504 : failure.status())
        .body(Map.of("error", failure.getMessage()));
  }
}
