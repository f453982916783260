package folkmoot.node.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tasks wait until a running one ends. */
class TurnsTest {
  @Test
  void anEndStartsAllThatEndAtOnceAndOneThatDoesNot() {
    Turns turns = new Turns(2);
    List<Runnable> running = new ArrayList<>();
    turns.take(running::add);
    turns.take(running::add);
    for (int i = 0; i < 100_000; i++) turns.take(Runnable::run);
    turns.take(running::add);
    turns.take(running::add);
    assertThat(running).hasSize(2);
    running.get(0).run();
    assertThat(running).hasSize(3);
  }
}
