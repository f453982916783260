package folkmoot.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.QuorumModel.Have;
import folkmoot.protocol.quorum.QuorumModel.Mistake;
import folkmoot.protocol.quorum.QuorumModel.Read;
import folkmoot.protocol.quorum.QuorumModel.Sent;
import folkmoot.protocol.quorum.QuorumModel.Store;
import folkmoot.protocol.quorum.QuorumModel.Violation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Broken rules that random histories meet too seldom. */
class QuorumStoriesTest {
  private static final String KEY = "a";
  private static final QuorumRules STANDARD = QuorumRules.standard();
  private static final Predicate<Sent> IS_REPORT = sent -> sent.message() instanceof Have;

  private static QuorumModel model(ConflictPolicy policy, QuorumRules rules, Mistake mistake) {
    return new QuorumModel(1, policy, rules, mistake, List.of(KEY));
  }

  private static void holdsButFor(
      ConflictPolicy policy, QuorumRules broken, Mistake mistake, Consumer<QuorumModel> story) {
    story.accept(model(policy, STANDARD, Mistake.NONE));
    assertThatThrownBy(() -> story.accept(model(policy, broken, mistake)))
        .isInstanceOf(Violation.class);
  }

  private static List<Sent> take(QuorumModel model, Predicate<Sent> isMeant) {
    List<Sent> taken = model.network.stream().filter(isMeant).toList();
    model.network.removeAll(taken);
    return taken;
  }

  /** Members learn where the others are, but get nothing that they lack. */
  private static void reportOnly(QuorumModel model) {
    model.members.forEach(ModelMember::report);
    model.deliver(IS_REPORT);
    model.network.clear();
    model.members.forEach(ModelMember::collect);
  }

  private static void arrive(QuorumModel model, List<Sent> late) {
    late.forEach(model::deliver);
    model.checkAll();
  }

  /** A write that is older than a deletion reaches a member after all know of the deletion. */
  @Test
  void aDeletionOutlivesEarlierWritesThatAreUnderWay() {
    CollectRule byItself =
        (deleted, reports) -> {
          Dot dot = ((Latest) deleted).dot();
          return reports.isComplete() && reports.haveAll(dot.writer(), dot.count());
        };
    holdsButFor(
        ConflictPolicy.LWW,
        STANDARD.with(byItself),
        Mistake.NONE,
        model -> {
          model.members.get(0).write(KEY, false, Optional.empty());
          List<Sent> late = take(model, sent -> sent.to() == 1);
          model.network.clear();
          model.wall += 10;
          model.members.get(2).write(KEY, true, Optional.empty());
          model.deliverAll();
          model.wall += 20;
          for (int round = 0; round < 3; round++) reportOnly(model);
          arrive(model, late);
        });
  }

  /** A member has said that its later writes have later times; then its clock is set back. */
  @Test
  void aMemberKeepsItsWordAboutTheTimeOfLaterWrites() {
    holdsButFor(
        ConflictPolicy.LWW,
        STANDARD,
        Mistake.FORGETS_TIME,
        model -> {
          ModelMember member = model.members.get(1);
          member.skew = 100;
          model.members.forEach(ModelMember::report);
          model.deliverAll();
          member.restart();
          member.skew = 0;
          model.wall += 20;
          member.write(KEY, false, Optional.empty());
          List<Sent> late = take(model, sent -> true);
          model.wall += 30;
          model.members.get(0).write(KEY, true, Optional.empty());
          model.deliverAll();
          model.wall += 60;
          for (int round = 0; round < 3; round++) reportOnly(model);
          arrive(model, late);
        });
  }

  /** A message of a lost disk arrives after all members have forgotten the deletion of its key. */
  @Test
  void aLostStoreIsNotHeardAnyMore() {
    holdsButFor(
        ConflictPolicy.SIBLINGS,
        STANDARD.with((EpochRule) (sender, roster) -> true),
        Mistake.NONE,
        model -> {
          model.members.get(0).write(KEY, false, Optional.empty());
          List<Sent> late = take(model, sent -> sent.to() == 1);
          model.network.clear();
          Read read = model.members.get(0).read(KEY);
          model.members.get(1).write(KEY, true, Optional.of(read));
          model.deliver(sent -> sent.to() == 2);
          model.network.clear();
          model.lose(0);
          for (int round = 0; round < 4; round++) {
            model.members.forEach(ModelMember::report);
            model.deliverAll();
            model.members.forEach(ModelMember::collect);
          }
          arrive(model, late);
        });
  }

  /** Only one member has a write of a lost store when the deletion of it could be forgotten. */
  @Test
  void aDeletionStaysUntilAllHaveTheSameOfALostStore() {
    CollectRule withoutLost =
        (deleted, reports) ->
            reports.isComplete()
                && ((Siblings) deleted)
                    .past().counts().entrySet().stream()
                        .allMatch(each ->
                            !reports.roster().has(each.getKey())
                                || reports.haveAll(each.getKey(), each.getValue()));
    holdsButFor(
        ConflictPolicy.SIBLINGS,
        STANDARD.with(withoutLost),
        Mistake.NONE,
        model -> {
          model.members.get(0).write(KEY, false, Optional.empty());
          model.deliver(sent -> sent.to() == 1);
          model.network.clear();
          ModelMember second = model.members.get(1);
          KeyState before = second.state(KEY).orElseThrow();
          Set<Dot> known = Set.copyOf(second.known(KEY));
          second.write(KEY, true, Optional.of(second.read(KEY)));
          model.deliver(sent -> sent.to() == 2);
          model.network.clear();
          model.lose(0);
          for (int round = 0; round < 3; round++) {
            model.members.forEach(ModelMember::report);
            model.deliver(IS_REPORT);
            model.network.removeIf(sent -> sent.to() != 0);
            model.deliverAll();
            model.members.forEach(ModelMember::collect);
          }
          // The second member had begun to send this before the deletion.
          Store store = new Store(KEY, before, List.of(), known);
          arrive(model, List.of(new Sent(second.writer, 2, store)));
        });
  }
}
