package folkmoot.protocol.quorum;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.quorum.KeyState.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Three copies of one object take writes and tell each other their states. JSON has single quotes
 * here.
 */
class FieldRuleTest {
  private static final MergeRule JOIN = MergeRule.join();
  private final Copy ann = new Copy("ann");
  private final Copy bob = new Copy("bob");
  private final Copy cat = new Copy("cat");
  private long now;

  private final class Copy {
    final Writer writer;
    KeyState state = Fields.empty(VersionVector.EMPTY);
    long count;

    Copy(String name) {
      writer = new Writer(name, 1);
    }

    void write(String json, Optional<ReadContext> context, boolean isPatch, long expires) {
      Optional<byte[]> value =
          Optional.ofNullable(json).map(text -> text.replace('\'', '"').getBytes(UTF_8));
      state =
          FieldRule.STANDARD.apply(
              Optional.of(state),
              SeenWrites.NONE,
              new Write(new Dot(writer, ++count), ++now, value, context, isPatch, now, expires));
    }

    void put(String json, Optional<ReadContext> context) {
      write(json, context, false, Version.NEVER);
    }

    void put(String json) {
      put(json, Optional.empty());
    }

    void patch(String json) {
      write(json, Optional.empty(), true, Version.NEVER);
    }

    Optional<ReadContext> read() {
      Fields fields = (Fields) state.at(now);
      return Optional.of(new ReadContext(fields.known(), now, FieldRule.hashes(fields.shown())));
    }

    Copy hear(Copy other) {
      state = join(state, other.state);
      return this;
    }

    String shown() {
      return state.at(now).values().values().stream()
          .map(version -> new String(version.value(), UTF_8).replace('"', '\''))
          .findFirst()
          .orElse("absent");
    }
  }

  private static KeyState join(KeyState one, KeyState other) {
    return JOIN.merge(Optional.of(one), other, SeenWrites.NONE).orElseThrow();
  }

  @Test
  void changesOfDifferentFieldsSurviveAndOfOneFieldTheLaterWins() {
    ann.put("{'email':'a','phone':1,'city':'Oslo'}");
    bob.hear(ann);
    ann.put("{'email':'b','phone':1.0,'city':'Rome'}", ann.read());
    bob.put("{'city':'Bern', 'phone':2, 'email':'a'}", bob.read());
    assertThat(ann.hear(bob).shown()).isEqualTo("{'city':'Bern','email':'b','phone':2}");
  }

  @Test
  void aCoordinatorThatLacksTheFieldsRemovesOnlyThoseThatWereLeftOut() {
    ann.put("{'kept':1,'gone':2}");
    bob.put("{'kept':1,'new':3}", ann.read());
    assertThat(ann.hear(bob).shown()).isEqualTo("{'kept':1,'new':3}");
  }

  @Test
  void anUpdateWinsOverAConcurrentRemoval() {
    ann.put("{'a':1,'b':1}");
    bob.hear(ann).patch("{'a':2}");
    ann.patch("{'a':null,'b':null}");
    assertThat(ann.shown()).isEqualTo("{}");
    assertThat(ann.hear(bob).shown()).isEqualTo("{'a':2}");
  }

  @Test
  void anExpiredObjectUncoversNothing() {
    ann.put("{'a':1}");
    bob.write("{'a':1,'b':2}", ann.read(), false, 100);
    now = 100;
    assertThat(cat.hear(ann).hear(bob).shown()).isEqualTo("absent");
    bob.patch("{'c':3}");
    assertThat(bob.hear(ann).shown()).isEqualTo("{'c':3}");
  }

  @Test
  void aLaterWriteAtAnotherCopyDoesNotBringBackAnExpiredObject() {
    ann.write("{'secret':1}", Optional.empty(), false, 100);
    now = 100;
    cat.put("{'x':1}");

    assertThat(cat.hear(ann).shown()).isEqualTo("{'x':1}");
    cat.patch("{'y':2}");
    assertThat(ann.hear(cat).shown()).isEqualTo("{'x':1,'y':2}");
  }

  @Test
  void aPutAfterTheEndWritesAlsoTheFieldsThatItsClientHasRead() {
    ann.write("{'a':1}", Optional.empty(), false, 100);
    Optional<ReadContext> read = ann.read();
    now = 100;
    ann.put("{'a':1}", read);
    assertThat(ann.shown()).isEqualTo("{'a':1}");
  }

  @Test
  void theJoinIsCommutativeAssociativeAndIdempotent() {
    Random random = new Random(1);
    List<Copy> copies = List.of(ann, bob, cat);
    List<KeyState> states = new ArrayList<>();
    for (int step = 0; step < 3000; step++) {
      Copy copy = copies.get(random.nextInt(3));
      Copy other = copies.get(random.nextInt(3));
      boolean isPatch = random.nextInt(3) == 0;
      String json =
          "{'f%d':%s,'g':%d}"
              .formatted(
                  random.nextInt(4), random.nextInt(4) == 0 ? "null" : "1", random.nextInt(2));
      if (random.nextBoolean()) copy.hear(other);
      else
        copy.write(
            !isPatch && random.nextInt(6) == 0 ? null : json,
            other.read().filter(any -> random.nextBoolean()),
            isPatch,
            random.nextInt(5) == 0 ? now + 5 : Version.NEVER);
      KeyState a = copy.state;
      states.add(a);
      KeyState b = states.get(Math.max(0, step - random.nextInt(20)));
      KeyState c = states.get(Math.max(0, step - random.nextInt(20)));
      assertThat(join(a, b)).isEqualTo(join(b, a));
      assertThat(join(join(a, b), c)).isEqualTo(join(a, join(b, c)));
      assertThat(join(a, a)).isEqualTo(a);
      assertThat(KeyStateCodec.decode(KeyStateCodec.encode(a))).isEqualTo(a);
    }
  }

  @Test
  void oneFastClockRemovesNothing() {
    assertThat(LifetimeRule.bySlowestClock().passed(List.of(7L, 9_000_000L, 5L))).isEqualTo(5);
  }
}
