package folkmoot.spring;

import java.util.function.Supplier;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;

/** Adds the state of the node to the readiness and the liveness that the application reports. */
final class FolkmootAvailability extends ApplicationAvailabilityBean {
  private final Supplier<FolkmootHealth> health;

  FolkmootAvailability(Supplier<FolkmootHealth> health) {
    this.health = health;
  }

  @Override
  public <S extends AvailabilityState> S getState(Class<S> kind) {
    S reported = super.getState(kind);
    if (ReadinessState.ACCEPTING_TRAFFIC.equals(reported) && !health.get().isReady())
      return kind.cast(ReadinessState.REFUSING_TRAFFIC);
    if (LivenessState.CORRECT.equals(reported) && health.get().isBroken())
      return kind.cast(LivenessState.BROKEN);
    return reported;
  }
}
