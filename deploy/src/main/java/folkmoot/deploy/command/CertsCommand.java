package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.certs.Authority;
import folkmoot.deploy.certs.ClusterSecrets;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "certs",
    description = "Makes a CA in a folder, unless it has one, and a certificate for each node.",
    footer = {
      "",
      "Each node gets a folder for its TLS_DIR. Run the command again to renew certificates or to add a node. Keep ca.key away from the nodes."
    })
final class CertsCommand extends MootCommand {
  @Parameters(index = "0", paramLabel = "FOLDER", description = "Where the CA is kept.")
  Path folder;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "HOST",
      description = "The names and addresses at which clients reach one node, with commas.")
  List<String> nodes;

  @Option(names = "--days", paramLabel = "N", description = "How long they are valid (365).")
  int days = ClusterSecrets.DEFAULT_DAYS;

  CertsCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    requireBetween("--days", days, 1, Authority.DAYS);
    if (folder.toString().isEmpty()) throw Failure.usage("the name of the folder is empty");
    ObjectNode result = object().put("ca", folder.resolve("ca.crt").toString());
    Table table = new Table("TLS_DIR", "HOSTS", "EXPIRES");
    plan()
        .forEach((dir, hosts) -> {
          Instant end = ClusterSecrets.issue(folder, dir, hosts, days);
          table.row(dir, String.join(",", hosts), end);
          hosts.forEach(
              result
                      .withArray("nodes")
                      .addObject()
                      .put("folder", dir.toString())
                      .put("expires", end.toString())
                      .putArray("hosts")
                  ::add);
        });
    table.lines().forEach(terminal::say);
    terminal.say("clients need " + folder.resolve("ca.crt"));
    terminal.result(result);
    return ExitCode.OK;
  }

  /** Checks all hosts before anything is written. The first host of a node names its folder. */
  private Map<Path, List<String>> plan() {
    Map<Path, List<String>> plan = new LinkedHashMap<>();
    for (String node : nodes) {
      List<String> hosts =
          Arrays.stream(node.split(",", -1)).map(CertsCommand::host).distinct().toList();
      String name = hosts.get(0).replaceAll("[*:]", "_");
      if (name.matches("ca\\.(crt|key)"))
        throw Failure.usage(
            folder.resolve(name) + " is a file of the CA: begin the node with another host");
      if (plan.put(folder.resolve(name), hosts) != null)
        throw Failure.usage(
            folder.resolve(name)
                + " would be written twice: begin each node with a host of its own");
    }
    return plan;
  }

  private static String host(String given) {
    String host = given.strip().toLowerCase(Locale.ROOT).replaceAll("^\\[(.*)]$|\\.$", "$1");
    if (Authority.isHost(host)) return host;
    throw Failure.usage(
        "'"
            + Terminal.plain(given)
            + "' is no host: allowed are an IP address, a name of letters, digits, '-', '_' and '.', and *.NAME");
  }
}
