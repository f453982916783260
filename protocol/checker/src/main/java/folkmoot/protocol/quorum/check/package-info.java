/** Judges what clients see of a quorum keyspace, in the simulation and on a real cluster. */
package folkmoot.protocol.quorum.check;
