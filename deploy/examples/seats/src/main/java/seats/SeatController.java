package seats;

import folkmoot.client.*;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.*;

@RestController
class SeatController {
  private final KeyspaceClient theater;

  SeatController(KeyspaceClient theater) {
    this.theater = theater;
  }

  @PostMapping("/seats/{id}/reserve")
  CompletableFuture<Seats.Seat> reserve(@PathVariable String id, @RequestParam String customer) {
    return theater.entity(Seats.TYPE, id).ask(new Seats.Reserve(customer));
  }

  @PostMapping("/seats/{id}/buy")
  CompletableFuture<Seats.Seat> buy(
      @PathVariable String id,
      @RequestParam String customer,
      @RequestHeader("Idempotency-Key") String key) {
    return theater.entity(Seats.TYPE, id).ask(new Seats.Buy(customer), key, Duration.ofDays(1));
  }

  @GetMapping("/seats/{id}")
  CompletableFuture<Seats.Seat> get(@PathVariable String id) {
    return theater.entity(Seats.TYPE, id).state().thenApply(seat -> seat.orElse(Seats.FREE));
  }

  @ExceptionHandler
  ResponseEntity<?> failed(FolkmootException e) {
    return ResponseEntity.status(e.status() < 400 ? 503 : e.status())
        .body(Map.of("code", e.code(), "reason", e.reason(), "outcome", e.outcome()));
  }
}
