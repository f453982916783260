/**
 * Runs workflows as entities. It is no published API.
 *
 * <p>The state of such an entity is a {@link folkmoot.workflow.run.Run}, which has a journal of the
 * calls that the code has made. Each turn stores what has arrived ({@code Arrivals}), and then runs
 * the code from its start ({@code Replay}). A recorded call returns at once, and the first open one
 * unwinds the stack. If the code does not fit the journal, or fails, the turn keeps only what has
 * arrived, and the run is stuck.
 *
 * <p>The records of this package are stored as JSON, so their names never change.
 */
package folkmoot.workflow.run;
