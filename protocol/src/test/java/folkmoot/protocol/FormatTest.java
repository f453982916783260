package folkmoot.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.store.StoreCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the list of formats with the table in {@code docs/formats.md}. */
class FormatTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+) \\|(.*)$");

  @Test
  void theTableHasEachFormatUpToThatOfThisRelease() throws IOException {
    assertThat(table().keySet())
        .containsExactlyElementsOf(IntStream.rangeClosed(1, Release.LEVEL).boxed().toList());
  }

  @Test
  void theListEndsWithTheFormatOfThisRelease() {
    assertThat(Arrays.stream(Format.values()).map(Format::level))
        .isSorted()
        .endsWith(Release.LEVEL);
  }

  @Test
  void theRowOfItsFormatNamesEachFeatureThatHasAGate() throws IOException {
    SortedMap<Integer, String> table = table();
    for (Format feature : Format.values()) {
      if (feature.level() <= Format.OLDEST.level()) continue;
      for (String word : feature.name().split("_", -1))
        assertThat(table.get(feature.level())).as(feature.name()).containsIgnoringCase(word);
    }
  }

  /** They are literals, since a program may use them where Java needs a constant expression. */
  @Test
  void thePublishedConstantsAgreeWithTheList() {
    assertThat(Format.FOUNDING.level()).isEqualTo(Release.FIRST_LEVEL);
    assertThat(Format.SERVICES.level()).isEqualTo(Transaction.NEW_STEPS_LEVEL);
    assertThat(Format.BULK_IMPORTS.level()).isEqualTo(StoreCommand.Load.LEVEL);
  }

  /** Returns the row of each format. */
  private static SortedMap<Integer, String> table() throws IOException {
    SortedMap<Integer, String> table = new TreeMap<>();
    Matcher row = ROW.matcher(Files.readString(Path.of("../docs/formats.md")));
    while (row.find()) table.put(Integer.valueOf(row.group(1)), row.group(2));
    return table;
  }
}
