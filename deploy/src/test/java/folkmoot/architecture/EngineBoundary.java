package folkmoot.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.regex.Pattern;

/**
 * States that the built-in engines use only what {@code docs/engines.md} offers a plug-in.
 *
 * <p>There are three exceptions. Raft keeps the catalog and the status of the node. The CRDT engine
 * follows the membership of the Pekko Cluster, counts its messages in the limit of the links, and
 * records the disks of the nodes. {@code moot byzantine} acts only on PBFT. The built-in engines
 * also have their own formats for messages and files.
 */
final class EngineBoundary {
  private static final Pattern OFFERED =
      Pattern.compile(
          "folkmoot\\.((protocol|crdt|gateway\\.json)\\..*|gateway\\.(KeyspaceCache|TokenSeal)(\\$.*)?"
              + "|node\\.(engine|plugin|transport|heartbeat|health|journal|statemachine|store|watch|crypto|time|logging)\\..*)");

  /**
   * These are the engines' own settings, rules and files, of which a plug-in has its equivalents.
   */
  private static final List<String> OWN_PARTS =
      List.of(
          "self",
          "node",
          "data",
          "settings",
          "rules",
          "hasGrown",
          "quorumRows",
          "threads",
          "adversary",
          "raftObserver",
          "pbftObserver",
          "quorumObserver",
          "stateMachine",
          "writeLoad",
          "pbftKeptBytes",
          "pbftSpareLogBytes",
          "quorumPartBytes");

  /** The CRDT engine follows the membership of the Pekko Cluster. */
  private static final List<String> OF_PEERS = List.of("replica", "notJoined");

  /**
   * The guardian takes the notices of Raft, which serve the catalog. The CRDT engine counts the
   * messages of Distributed Data in the budget of the links.
   */
  private static final List<String> INPUTS =
      List.of("environment", "peers", "guardian", "reads", "sendBudget", "diskBudget");

  private EngineBoundary() {}

  /** The classes in and below a package import no other part of Folkmoot than is offered. */
  static ArchRule usesOnlyWhatIsOffered(String engine) {
    return noClasses()
        .that()
        .resideInAPackage(engine + "..")
        .should()
        .dependOnClassesThat(
            DescribedPredicate.describe(
                "are not offered",
                type -> {
                  String name = type.getBaseComponentType().getName();
                  return name.startsWith("folkmoot.")
                      && !name.startsWith(engine + ".")
                      && !OFFERED.matcher(name).matches();
                }))
        .as(engine + " uses only what every plug-in can use");
  }

  /** A lambda could pass anything to an engine, so the class that creates them is limited too. */
  static ArchRule passesNothingElse(String factory) {
    return noClasses()
        .that()
        .haveFullyQualifiedName(factory)
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe("is not in EngineHost", EngineBoundary::isPrivilege))
        .as("built-in engines get the parts of a node from EngineHost and EngineContext");
  }

  private static boolean isPrivilege(JavaAccess<?> access) {
    return switch (access.getTargetOwner().getName()) {
      case "folkmoot.node.NodeEnvironment", "folkmoot.node.ServerEnvironment" ->
          !OWN_PARTS.contains(access.getName());
      case "folkmoot.node.PeerDirectory" -> !OF_PEERS.contains(access.getName());
      case "folkmoot.node.Engines" ->
          access instanceof JavaFieldAccess
              && access.getOrigin().isConstructor()
              && !INPUTS.contains(access.getName());
      default -> false;
    };
  }
}
