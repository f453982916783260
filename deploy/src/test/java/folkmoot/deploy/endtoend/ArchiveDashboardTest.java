package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.typesafe.config.ConfigFactory;
import folkmoot.embedded.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class ArchiveDashboardTest {
  @TempDir private Path folder;

  @Test
  void theOverviewShowsTheProblemAsTextAndThenTheLatestPoint() throws IOException {
    Path target = folder.resolve("<b>target");
    var settings =
        ConfigFactory.parseMap(Map.of("target", target.toString(), "every", "1s"))
            .atPath("folkmoot.archive");
    try (Chromium chromium = new Chromium();
        EmbeddedNode node =
            EmbeddedNode.builder(folder.resolve("data")).settings(settings).start()) {
      Page page = chromium.window(1280, ColorScheme.LIGHT).newPage();
      page.navigate("http://127.0.0.1:" + node.httpPort());
      page.waitForSelector("#archive:has-text('<b>target: create it') .warn");
      Files.createDirectory(target);
      page.waitForSelector("#archive:has-text('The latest point') .good");
      Chromium.inspect(page, "archive");
      assertThat(chromium.closeWindows()).isEmpty();
    }
  }
}
