package folkmoot.protocol.engine;

import folkmoot.protocol.Internal;
import java.util.function.Predicate;

/**
 * Decides which replicas are enough for a scan of a keyspace without leaders.
 *
 * @param level the name by which a read of one key asks for as many
 * @param shown the name of that level in the answer
 */
@Internal
public record ScanQuorum(String level, String shown, Predicate<Reach> isEnough) {}
