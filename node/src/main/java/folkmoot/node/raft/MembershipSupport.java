package folkmoot.node.raft;

import folkmoot.node.store.DiskBudget;
import folkmoot.protocol.raft.MembershipRules;

/**
 * What a replica needs to change the members of its group.
 *
 * @param throttle is shared by all replicas of a node
 * @param hasChanged false if the group surely has no other copies than its founders
 * @param room that a snapshot of the group may take on the disk
 */
public record MembershipSupport(
    MembershipRules rules, SnapshotThrottle throttle, boolean hasChanged, DiskBudget.Room room) {}
