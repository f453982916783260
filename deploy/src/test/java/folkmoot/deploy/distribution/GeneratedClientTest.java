package folkmoot.deploy.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A generator makes types of {@code openapi.yaml}, and a program that uses them compiles. */
@Tag("slow")
@Tag("long")
class GeneratedClientTest {
  @Test
  void typeScriptCompilesTheGeneratedClient(@TempDir Path folder) throws Exception {
    Path types = folder.resolve("folkmoot.ts");
    String said =
        DistributionFiles.said(
            "openapi-typescript",
            "../http-gateway/src/main/resources/openapi.yaml",
            "-o",
            types.toString());
    assertThat(types).as(said).exists();
    Path program =
        Files.writeString(
            folder.resolve("program.ts"),
            """
            import type { paths } from './folkmoot';
            type Answer = paths['/key/{key}']['put']['responses'][200]['content']['application/json'];
            export const versionOf = (answer: Answer): number | undefined => answer.version;
            """);

    assertThat(
            DistributionFiles.said(
                "tsc", "--noEmit", "--strict", "--lib", "es2022", program.toString()))
        .isEmpty();
  }
}
