package folkmoot.protocol.hold;

import folkmoot.protocol.once.Outcome;
import java.util.Optional;

/**
 * Tells what a share would come to. That stays true for as long as its keys are held.
 *
 * @param comparisonsHold empty if two values have no order
 * @param then the results of the steps, or why they cannot run
 */
public record Rehearsal(
    HoldId id, Optional<Boolean> comparisonsHold, Outcome then, Outcome otherwise) {}
