package folkmoot.node.raft;

import java.util.Optional;

/**
 * Holds what a replica needs of its node when it starts.
 *
 * @param plannedLeader the node that stands first if the group is new, or one of many
 * @param upToDate is run once, see {@link StartCatchUp}
 */
public record StartSupport(Optional<String> plannedLeader, Runnable upToDate, SplitSupport split) {}
