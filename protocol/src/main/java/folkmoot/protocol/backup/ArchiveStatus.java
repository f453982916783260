package folkmoot.protocol.backup;

import folkmoot.protocol.Internal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Says what one node knows of the log archive.
 *
 * @param latest the time of the last point that has all archived keyspaces
 * @param leftOut the keyspaces of other strategies
 * @param lag the age of that point, or the time since this node has started without one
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
