package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.Failure;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "throttle", description = "Limits the bandwidth between nodes, for a time.")
final class ThrottleCommand extends LinkFaultCommand {
  private static final Pattern RATE = Pattern.compile("(\\d{1,7}(?:\\.\\d{1,3})?)([kmg])bit");
  private static final Map<String, Double> UNITS = Map.of("k", 1e3, "m", 1e6, "g", 1e9);

  @Parameters(
      index = "0",
      paramLabel = "RATE",
      description = "Bits a second on each link, in each direction: 500kbit, 2mbit, 1gbit.")
  String rate;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "NODES",
      description = "Groups, between slashes (between all nodes).")
  List<String> groups;

  ThrottleCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ObjectNode fault() {
    Matcher parts = RATE.matcher(rate.toLowerCase(Locale.ROOT));
    if (!parts.matches())
      throw Failure.usage("RATE " + rate + ": a rate such as 500kbit, 2mbit or 1gbit");
    long bits = Math.round(Double.parseDouble(parts.group(1)) * UNITS.get(parts.group(2)));
    return object().put("kind", "throttle").put("bitsPerSecond", bits);
  }

  @Override
  List<String> groupWords() {
    return groups;
  }
}
