package folkmoot.protocol.backup;

import folkmoot.protocol.Internal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Says what one node knows of the log archive.
 *
 * @param latest the time of the last point of all Raft keyspaces
 * @param leftOut the keyspaces of other strategies
 * @param lag since this node has heard of such a point, or has started
 * @param isLate the alert must fire, and {@code problem} has its cause
 */
@Internal
public record ArchiveStatus(
    Optional<String> archiver,
    Optional<Instant> latest,
    Optional<String> problem,
    List<String> leftOut,
    Duration lag,
    boolean isLate) {}
