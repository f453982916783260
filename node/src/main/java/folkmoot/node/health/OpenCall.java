package folkmoot.node.health;

import folkmoot.protocol.health.DiskCall;

/**
 * Describes a call to the disk that has not returned yet.
 *
 * @param id no other call of this start of the node has the same
 * @param cpuNanos the processor time of the calling thread; only differences mean anything
 */
public record OpenCall(DiskCall kind, long id, long cpuNanos) {}
