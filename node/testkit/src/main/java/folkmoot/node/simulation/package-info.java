/**
 * Runs a whole cluster of production actors in one thread and on virtual time, with faults that
 * follow from one seed, and checks the guarantees of Raft after each step (Ongaro and Ousterhout
 * 2014, Figure 3).
 *
 * <p><b>Environment.</b> The package {@link folkmoot.node.simulation.machine} replaces time,
 * threads, disks and network.
 *
 * <p><b>Events.</b> OperationMix and the clients send operations, Faults injects faults, and
 * Conditions chooses the quality of network and disks. {@link
 * folkmoot.node.simulation.machine.SeededRandom} draws each fault and operation independently, so
 * that {@link folkmoot.node.simulation.Selection} can leave out any of them.
 *
 * <p><b>Checks.</b> Each check uses a source of its own:
 *
 * <ul>
 *   <li>RaftInvariants and the other {@code …Invariant} classes: the steps of the replicas;
 *   <li>Durability: what the journals have synced;
 *   <li>LivenessInvariant: the state at the end, after all faults have ended;
 *   <li>History: the answers to clients, compared with the committed log;
 *   <li>Judges: the answers to clients alone.
 * </ul>
 *
 * <p><b>Runs.</b> {@link folkmoot.node.simulation.SeedRunner} runs many seeds. {@link
 * folkmoot.node.simulation.Shrinker} shortens a failing run. On a {@link
 * folkmoot.node.simulation.ScriptedCluster} only delays are random, and the test decides about all
 * other events; {@code folkmoot.testkit} is its public interface.
 *
 * <p><b>Many groups.</b> {@link folkmoot.node.simulation.GroupsSimulation} does the same with nodes
 * that serve many groups, under any choice of the workloads in {@link
 * folkmoot.node.simulation.WorkloadKind}. Each group has its own RaftInvariants, History and Judges
 * (GroupInvariants, GroupsWorld). CatalogJudge checks the catalog, CausalJudge reads over several
 * groups, and GroupsSettled the state at the end.
 *
 * <p><b>Engines.</b> SimulationDriver runs a seed, SimulatedCluster runs {@code NodeActors} on each
 * machine, and ClientLoop is a client. They know no engine, and neither do Machines, Fault and
 * Faults. Each engine adds its clients, faults and checks in subclasses.
 *
 * <p>About half of the seeds use the production transport, the others {@code DirectTransport},
 * which delivers each message by itself. {@code Mutants} in the tests break one rule each, to show
 * that the checks find it.
 */
package folkmoot.node.simulation;
