package orders;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * Stands in for a payment provider. A real one charges each idempotency key once, and none after
 * its order was voided.
 */
@RestController
class DemoProvider {
  private static final long LIMIT_CENTS = 10_000;

  @PostMapping("/provider/charges")
  CompletableFuture<ResponseEntity<Orders.Receipt>> charge(@RequestBody Orders.Charge charge) {
    return CompletableFuture.supplyAsync(
        () ->
            charge.cents() > LIMIT_CENTS
                ? ResponseEntity.status(402).build()
                : ResponseEntity.ok(new Orders.Receipt("payment-" + charge.order())),
        CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS));
  }

  @PostMapping("/provider/voids")
  ResponseEntity<Void> cancel() {
    return ResponseEntity.noContent().build();
  }
}
