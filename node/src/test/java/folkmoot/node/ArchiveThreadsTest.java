package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.archive.ArchiveSettings;
import folkmoot.node.archive.ArchiveTarget;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class ArchiveThreadsTest {
  @Test
  void aTargetThatIgnoresInterruptsDelaysNeitherTheStartNorTheStop() {
    Map<String, Thread> calls = new ConcurrentHashMap<>();
    CompletableFuture<Void> answer = new CompletableFuture<>();
    Thread caller = Thread.currentThread();
    var target =
        (ArchiveTarget)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ArchiveTarget.class},
                (proxy, method, arguments) -> {
                  assertThat(Thread.currentThread()).isNotSameAs(caller);
                  calls.put(method.getName(), Thread.currentThread());
                  return answer.join();
                });
    ArchiveThreads threads = new ArchiveThreads(target);
    threads.start(new ArchiveSettings(Duration.ofSeconds(1), Duration.ofDays(1), 1 << 30));
    Poll.until("the target is asked", () -> calls.containsKey("list"));
    threads.close();
    Poll.until("the target is closed", () -> calls.containsKey("close"));
    assertThat(calls.values()).allMatch(thread -> thread.isAlive() && thread.isDaemon());
    answer.complete(null);
    Poll.until("the threads end", () -> calls.values().stream().noneMatch(Thread::isAlive));
  }
}
