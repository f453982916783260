package folkmoot.protocol.monitor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds the states of all alerts of a node.
 *
 * @param all in the order of {@link AlertType}; empty before the first evaluation
 * @param twoLeaders two leaders of one term, if they were ever seen: this alert never resolves
 * @param moves how far the moves were at earlier evaluations
 */
public record Alerts(List<Alert> all, Optional<String> twoLeaders, MoveProgress moves) {
  public static final Alerts NONE = new Alerts(List.of(), Optional.empty(), MoveProgress.NONE);

  public Alerts {
    all = List.copyOf(all);
  }

  /**
   * Evaluates all alerts.
   *
   * @param elapsedMillis the time since the last evaluation
   */
  public Alerts next(
      Observation seen, List<Availability> keyspaces, Thresholds thresholds, long elapsedMillis) {
    Optional<String> proof = twoLeaders.or(() -> SplitBrainRule.sameTerm(seen));
    MoveProgress progress = moves.next(seen, elapsedMillis);
    Measurements measurements = new Measurements(seen, keyspaces, progress);
    List<Alert> next = new ArrayList<>();
    for (AlertType type : AlertType.values()) {
      boolean isProven = type == AlertType.SPLIT_BRAIN && proof.isPresent();
      Measurement measured = isProven ? new Measurement(1, proof.get()) : measurements.of(type);
      AlertRule rule = new AlertRule(thresholds.of(type), isProven ? 0 : type.forSeconds * 1000L);
      Optional<String> gap = measurements.gap(type);
      long age = all.isEmpty() ? 0 : get(type).stateAgeMs() + elapsedMillis;
      Alert.State state = rule.next(state(type), age, measured.value(), gap.isEmpty());
      next.add(
          new Alert(
              type,
              state,
              type.isCritical(),
              state == state(type) ? age : 0,
              measured.value(),
              rule.threshold(),
              type.unit,
              type.forSeconds,
              text(state, gap, measured.text()),
              type.runbook.label()));
    }
    return new Alerts(next, proof, progress);
  }

  private static String text(Alert.State state, Optional<String> gap, String measured) {
    return state == Alert.State.UNKNOWN || state == Alert.State.RESOLVING
        ? gap.orElse(measured)
        : measured;
  }

  /** Returns the same states and values, with the texts that a part of the reports yields. */
  Alerts describedBy(Measurements part) {
    return new Alerts(
        all.stream().map(alert -> alert.withText(text(alert, part))).toList(), twoLeaders, moves);
  }

  private String text(Alert alert, Measurements part) {
    if (alert.name() == AlertType.SPLIT_BRAIN && twoLeaders.isPresent()) return twoLeaders.get();
    Measurement measured = part.of(alert.name());
    // Some of the counted findings make a true text, but a lower rate of another key would mislead.
    boolean fits =
        measured.value() == alert.value() || (alert.unit().isEmpty() && measured.value() > 0);
    return text(alert.state(), part.gap(alert.name()), fits ? measured.text() : Redaction.HIDDEN);
  }

  public Alert.State state(AlertType type) {
    return all.isEmpty() ? Alert.State.UNKNOWN : get(type).state();
  }

  Alert get(AlertType type) {
    return all.get(type.ordinal());
  }

  /** Tells whether any alert is pending, firing or resolving. */
  public boolean anyActive() {
    for (Alert alert : all)
      if (alert.state() == Alert.State.PENDING || alert.state().notifies()) return true;
    return false;
  }
}
