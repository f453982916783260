package orders;

import folkmoot.entity.ActivityRejected;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestClient;

/**
 * Calls the payment provider, which charges each idempotency key once, and none after its order was
 * voided. Without a provider, it takes two seconds and declines more than 100 euros.
 */
@Service
class Payments {
  private final RestClient http = RestClient.create();
  private final String provider;

  Payments(@Value("${orders.provider:}") String provider) {
    this.provider = provider;
  }

  Orders.Receipt charge(Orders.Charge charge, String key) throws InterruptedException {
    if (!provider.isEmpty()) return post("/charges", charge, key).body(Orders.Receipt.class);
    // Without a provider, this stands in for a slow payment. An activity may block.
    Thread.sleep(2000);
    if (charge.cents() > 10_000) throw declined();
    return new Orders.Receipt("payment-" + charge.order());
  }

  Void cancel(String order) {
    if (!provider.isEmpty()) post("/voids", new Orders.Charge(order, 0), order).toBodilessEntity();
    return null;
  }

  private RestClient.ResponseSpec post(String path, Orders.Charge body, String key) {
    return http.post()
        .uri(provider + path)
        .header("Idempotency-Key", key)
        .contentType(MediaType.APPLICATION_JSON)
        .body(body)
        .retrieve()
        .onStatus(
            status -> status.value() == 402,
            (request, response) -> {
              throw declined();
            });
  }

  private static ActivityRejected declined() {
    return new ActivityRejected("declined", "The provider has declined the payment");
  }
}
