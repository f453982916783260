package folkmoot.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.store.IdempotencyQueue.Kept;
import folkmoot.protocol.once.Digest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NoSuchElementException;
import java.util.Random;
import org.junit.jupiter.api.Test;

class IdempotencyQueueTest {
  @Test
  void behavesLikeADequeOfObjects() {
    Random random = new Random(1);
    IdempotencyQueue queue = new IdempotencyQueue();
    Deque<Kept> expected = new ArrayDeque<>();
    for (int step = 0; step < 5000; step++) {
      int count = random.nextInt(100);
      switch (random.nextInt(4)) {
        case 0 -> {
          for (int i = 0; i < count; i++) {
            Kept key = new Kept(step, random.nextLong(), random.nextLong(), name(random));
            queue.add(key);
            expected.add(key);
          }
        }
        case 1 -> {
          for (int i = 0; i < count && !expected.isEmpty(); i++)
            assertThat(queue.removeOldest()).isEqualTo(expected.remove());
        }
        case 2 -> {
          queue.truncate(count);
          while (expected.size() > count) expected.removeLast();
        }
        default -> {
          Digest name = name(random);
          queue.remove(name);
          expected.removeIf(key -> key.name().equals(name));
        }
      }
      assertThat(queue.size()).isEqualTo(expected.size());
      if (expected.isEmpty())
        assertThatThrownBy(queue::oldest).isInstanceOf(NoSuchElementException.class);
      else assertThat(queue.oldest()).isEqualTo(expected.element());
    }
  }

  private static Digest name(Random random) {
    return new Digest(random.nextInt(5), random.nextInt(5));
  }
}
