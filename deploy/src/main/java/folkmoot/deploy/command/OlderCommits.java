package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the commits of older releases, which name them only in their metrics. */
final class OlderCommits {
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final Pattern COMMIT =
      Pattern.compile("(?m)^folkmoot_build_info\\{[^}]*commit=\"(\\w+)\"");

  private OlderCommits() {}

  /** Adds the field {@code commit} to each status that has a release without one. */
  static void addTo(ClusterSnapshot snapshot) {
    for (ClusterSnapshot.Finding finding : snapshot.findings())
      if (finding.status() instanceof ObjectNode status
          && status.has("release")
          && !status.has("commit")) status.put("commit", ask(finding).orElse("unknown"));
  }

  private static Optional<String> ask(ClusterSnapshot.Finding finding) {
    try {
      String metrics = ClusterClient.ask(finding.node(), "/metrics", PATIENCE).text();
      return COMMIT.matcher(metrics).results().findFirst().map(found -> found.group(1));
    } catch (IOException silent) {
      return Optional.empty();
    }
  }
}
