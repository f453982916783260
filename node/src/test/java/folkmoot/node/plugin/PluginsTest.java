package folkmoot.node.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineHost;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginsTest {
  @TempDir Path folder;
  private final List<String> problems = new ArrayList<>();

  public static class Sound implements EnginePlugin {
    @Override
    public String name() {
      return "sound";
    }

    @Override
    public List<? extends EngineType> types() {
      return List.of(RaftStrategy.SINGLE);
    }

    @Override
    public Engine engine(EngineHost host) {
      throw new IllegalArgumentException("share is\n0 to 1");
    }
  }

  public static final class Rival extends Sound {
    @Override
    public String name() {
      return "rival";
    }
  }

  public static final class BadName extends Sound {
    @Override
    public String name() {
      return "../journal";
    }
  }

  public static final class Outdated extends Sound {
    public Outdated() {
      throw new NoSuchMethodError("gone()");
    }
  }

  private void jar(String name, String provider) throws IOException {
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(folder.resolve(name)))) {
      jar.putNextEntry(new JarEntry("META-INF/services/" + EnginePlugin.class.getName()));
      jar.write((provider + "\r\n").getBytes(UTF_8));
    }
  }

  private Plugins find(Path where) {
    return Plugins.find(
        ConfigFactory.parseMap(
            Map.of(
                "folkmoot.plugins-dir",
                where.toString(),
                "folkmoot.entities.example-jar",
                "",
                "folkmoot.engines.sound.share",
                2)),
        problems::add);
  }

  @Test
  void eachBrokenJarGetsOneLineAndTheRestIsLoaded() throws IOException {
    Files.writeString(folder.resolve("README"), "no jar");
    Files.writeString(folder.resolve("a.jar"), "half a download");
    jar("b.jar", "");
    jar("c.jar", "no.Such");
    jar("d.jar", BadName.class.getName());
    jar("e.jar", Outdated.class.getName());
    jar("f g.jar", Sound.class.getName());

    assertThat(find(folder).all())
        .singleElement()
        .matches(plugin -> plugin.settings().getInt("share") == 2);
    assertThat(problems)
        .satisfiesExactly(
            line -> assertThat(line).contains("a.jar", "cannot be read as a jar"),
            line -> assertThat(line).contains("b.jar", "names no class in META-INF/services/"),
            line -> assertThat(line).contains("c.jar", "no.Such not found"),
            line -> assertThat(line).contains("d.jar", "\"../journal\" is not"),
            line -> assertThat(line).contains("e.jar", "another version", "gone()"));
  }

  @Test
  void noneOfTheJarsThatClashIsUsed() throws IOException {
    jar("a-1.jar", Sound.class.getName());
    jar("a-2.jar", Sound.class.getName());
    jar("b.jar", Rival.class.getName());

    assertThat(find(folder).all()).isEmpty();
    assertThat(problems).hasSize(3);
    assertThat(problems.get(0)).contains("a-1.jar", "a-2.jar", "name \"sound\"");
    assertThat(problems.get(2)).contains("b.jar", "strategy \"single\"");
  }

  @Test
  void anEngineThatCannotRunIsLeftOut() throws IOException {
    jar("a.jar", Sound.class.getName());

    assertThat(find(folder).engines(List.of("single"), plugin -> null)).isEmpty();
    assertThat(find(folder).engines(List.of("raft"), plugin -> null)).isEmpty();
    assertThat(problems.get(0)).endsWith("\"single\" is built in");
    assertThat(problems.get(1)).endsWith("a.jar is not used: share is 0 to 1");
  }

  @Test
  void aMissingFolderIsNamed() {
    assertThat(find(folder.resolve("typo")).all()).isEmpty();
    assertThat(problems).singleElement().asString().contains("PLUGINS_DIR", "typo");
  }
}
