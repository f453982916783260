package folkmoot.protocol.quorum;

import java.util.List;

/** Says which members must have answered a read, or have a write, before the client is told. */
public sealed interface Level {
  /** The levels that have a name. */
  List<String> NAMES =
      List.of("one", "two", "three", "quorum", "all", "local_quorum", "each_quorum");

  /** As {@link #parse} reads it. */
  String label();

  /** So many of them. */
  record Count(int members) implements Level {
    @Override
    public String label() {
      return members <= 3 ? NAMES.get(members - 1) : Integer.toString(members);
    }
  }

  /** More than half of them. */
  record Quorum() implements Level {
    @Override
    public String label() {
      return "quorum";
    }
  }

  /** Each of them. */
  record All() implements Level {
    @Override
    public String label() {
      return "all";
    }
  }

  /** More than half of those in the datacenter of the coordinator. */
  record LocalQuorum() implements Level {
    @Override
    public String label() {
      return "local_quorum";
    }
  }

  /** More than half of those in each datacenter. */
  record EachQuorum() implements Level {
    @Override
    public String label() {
      return "each_quorum";
    }
  }

  /**
   * Reads the name of a level, or the one that other strategies have for it.
   *
   * @throws IllegalArgumentException if it is none
   */
  static Level parse(String text) {
    return switch (text) {
      case "one", "eventual" -> new Count(1);
      case "two" -> new Count(2);
      case "three" -> new Count(3);
      case "quorum", "majority" -> new Quorum();
      case "all" -> new All();
      case "local_quorum", "local_majority" -> new LocalQuorum();
      case "each_quorum" -> new EachQuorum();
      default -> {
        if (!text.matches("[1-9][0-9]{0,3}"))
          throw new IllegalArgumentException(
              "is " + String.join(", ", NAMES) + ", or a number of copies from 1");
        yield new Count(Integer.parseInt(text));
      }
    };
  }

  /** The fewest of so many members that can satisfy it, if all are in one datacenter. */
  default int least(int members) {
    return switch (this) {
      case Count count -> count.members();
      case All _ -> members;
      case Quorum _, LocalQuorum _, EachQuorum _ -> members / 2 + 1;
    };
  }
}
