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
import org.junit.jupiter.api.Test;

/** Compares the list of formats with the table in {@code docs/formats.md}. */
class FormatTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+) \\|(.*)$");
  private static final Pattern SECTION = Pattern.compile("### What raises format (\\d+)([^#]*)");

  @Test
  void theTableHasTheSameFormatsUpToThatOfThisRelease() throws IOException {
    SortedMap<Integer, String> table = table();
    assertThat(Arrays.stream(Format.values()).map(Format::level))
        .isSorted()
        .hasSameElementsAs(table.keySet());
    assertThat(table).hasSize(Release.LEVEL);
    assertThat(table.lastKey()).isEqualTo(Release.LEVEL);
  }

  @Test
  void theRowOfItsFormatNamesEachFeature() throws IOException {
    SortedMap<Integer, String> table = table();
    for (Format feature : Format.values())
      for (String word : feature.name().split("_", -1))
        assertThat(table.get(feature.level())).as(feature.name()).containsIgnoringCase(word);
  }

  /** They are literals, since a program may use them where Java needs a constant expression. */
  @Test
  void thePublishedConstantsAgreeWithTheList() {
    assertThat(Format.FOUNDING.level()).isEqualTo(Release.FIRST_LEVEL);
    assertThat(Format.SERVICES.level()).isEqualTo(Transaction.NEW_STEPS_LEVEL);
    assertThat(Format.BULK_IMPORTS.level()).isEqualTo(StoreCommand.Load.LEVEL);
  }

  /** Returns the row of each format, followed by its own section if it has one. */
  private static SortedMap<Integer, String> table() throws IOException {
    String page = Files.readString(Path.of("../docs/formats.md"));
    String formats = page.substring(page.indexOf("\n## Format versions"));
    SortedMap<Integer, String> table = new TreeMap<>();
    for (Matcher found : new Matcher[] {ROW.matcher(formats), SECTION.matcher(formats)})
      while (found.find())
        table.merge(Integer.valueOf(found.group(1)), found.group(2), String::concat);
    return table;
  }
}
