package folkmoot.pow;

import folkmoot.pow.rules.DifficultyRule;
import folkmoot.pow.rules.UndoChance;
import folkmoot.protocol.catalog.KeyspaceSettings;

/** Lists the settings of a keyspace. All are whole numbers. */
enum Option {
  /** A write waits for so many blocks, unless it names another number. */
  CONFIRMATIONS("confirmations", 6, 1, UndoChance.MAX_CONFIRMATIONS),
  /** The difficulty adjusts until blocks take so long on average. */
  BLOCK_MILLIS("blockMillis", 250, 50, 10_000),
  /** The first block takes so many hashes on average. */
  DIFFICULTY("difficulty", 1000, (int) DifficultyRule.MIN, 10_000_000),
  /** Answers assume that at least this share of the mining power works against each block. */
  RIVAL_PERCENT("rivalPercent", 10, 1, 49);

  final String label;
  final int byDefault;
  private final int min;
  private final int max;

  Option(String label, int byDefault, int min, int max) {
    this.label = label;
    this.byDefault = byDefault;
    this.min = min;
    this.max = max;
  }

  /** Reads this option from settings that are complete and checked. */
  int of(KeyspaceSettings settings) {
    return Integer.parseInt(settings.options().get(label));
  }

  boolean allows(String text) {
    return text.matches("[0-9]{1,9}")
        && Integer.parseInt(text) >= min
        && Integer.parseInt(text) <= max;
  }

  String allowed() {
    return "is a whole number from " + min + " to " + max;
  }
}
