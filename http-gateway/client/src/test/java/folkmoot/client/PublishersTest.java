package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SubmissionPublisher;
import org.junit.jupiter.api.Test;

class PublishersTest {
  private final SubmissionPublisher<Integer> numbers = new SubmissionPublisher<>(Runnable::run, 8);

  @Test
  void aListHasAllItemsInTheirOrder() {
    CompletableFuture<List<Integer>> all = Publishers.list(numbers);
    List.of(3, 1, 2).forEach(numbers::submit);
    assertThat(all).isNotDone();
    numbers.close();

    assertThat(all).isCompletedWithValue(List.of(3, 1, 2));
  }

  @Test
  void aFailureOfThePublisherIsPassedOn() {
    CompletableFuture<List<Integer>> all = Publishers.list(numbers);
    numbers.closeExceptionally(new IllegalStateException());

    assertThat(all).isCompletedExceptionally();
  }

  @Test
  void aFailedActionAndACancellationEndTheirSubscriptions() {
    CompletableFuture<Void> failing = Publishers.forEach(numbers, List.of()::get);
    CompletableFuture<List<Integer>> cancelled = Publishers.list(numbers);
    assertThat(numbers.getNumberOfSubscribers()).isEqualTo(2);
    numbers.submit(1);
    cancelled.cancel(false);

    assertThat(failing).isCompletedExceptionally();
    assertThat(numbers.getNumberOfSubscribers()).isZero();
  }
}
