/**
 * Decides where copies and leaders belong when the nodes of a cluster change. All decisions are
 * pure functions of the catalog, so the next leader of {@code system} goes on where the last one
 * has stopped.
 *
 * <p>{@link folkmoot.protocol.placement.PlacementRule} begins moves, {@link
 * folkmoot.protocol.placement.RemovalRule} refuses harmful removals, and {@link
 * folkmoot.protocol.placement.LeaderPlan} spreads leaders. This package has no messages.
 */
package folkmoot.protocol.placement;
