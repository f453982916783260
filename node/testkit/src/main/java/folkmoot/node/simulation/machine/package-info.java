/**
 * Simulates what nodes run on: time, threads, disks and network. It knows no engine, client or
 * judge, and imports nothing from {@link folkmoot.node.simulation}.
 *
 * <p><b>Machines.</b> {@link folkmoot.node.simulation.machine.Machines} starts, crashes, pauses and
 * stops each {@link folkmoot.node.simulation.machine.SimulatedMachine}. Its caller decides what
 * runs on them.
 *
 * <p><b>Time.</b> {@link folkmoot.node.simulation.machine.VirtualTime} chooses what runs next, and
 * lets time pass only when nothing can run. SimulatedSystem is an actor system on it, with
 * VirtualScheduler for its timers and SeededExecutor for its mailboxes.
 *
 * <p><b>Disks.</b> {@link folkmoot.node.simulation.machine.MachineDisk} has all that outlives a
 * crash of one machine: the files of its journal on a SimulatedDisk, its states, and its rows in a
 * SimulatedRowStore.
 *
 * <p><b>Network.</b> {@link folkmoot.node.simulation.machine.SimulatedNetwork} delays, loses,
 * duplicates and reorders frames. NarrowLink gives a link a bandwidth, and SimulatedConnections
 * tells a node that the process of a peer has ended.
 *
 * <p>All chance comes from {@link folkmoot.node.simulation.machine.SeededRandom}, and all checks
 * report to {@link folkmoot.node.simulation.machine.ViolationLog}.
 */
package folkmoot.node.simulation.machine;
