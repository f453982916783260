package folkmoot.spring;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.KeyspaceClient;
import folkmoot.embedded.EmbeddedNode;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.FileSystemGeneratedFiles;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.javapoet.ClassName;

/** Does what {@code spring-boot:process-aot} does, and starts the generated code. */
@Tag("slow")
@Tag("long")
class AheadOfTimeTest {
  @TempDir private Path folder;

  @Test
  void theGeneratedCodeStartsANodeWhoseFolderComesLater() throws Exception {
    String initializerName = generate(Map.of("folkmoot.keyspaces.shop.partitions", 1));
    compile();

    try (URLClassLoader loader = loaderOfGeneratedCode();
        GenericApplicationContext context = new GenericApplicationContext()) {
      context.setClassLoader(loader);
      give(
          context,
          Map.of(
              "folkmoot.keyspaces.shop.partitions",
              1,
              "folkmoot.timeout",
              "3m",
              "folkmoot.data-dir",
              folder.resolve("data").toString()));
      @SuppressWarnings("unchecked")
      var initializer =
          (ApplicationContextInitializer<GenericApplicationContext>)
              BeanUtils.instantiateClass(loader.loadClass(initializerName));
      initializer.initialize(context);
      context.refresh();

      assertThat(context.getBean("shop", KeyspaceClient.class).put("a", 1).join()).isPositive();
      assertThat(context.getBean(EmbeddedNode.class).httpPort()).isPositive();
    }
  }

  private static void give(GenericApplicationContext context, Map<String, Object> properties) {
    context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("t", properties));
  }

  private String generate(Map<String, Object> properties) {
    try (var context = new AnnotationConfigApplicationContext()) {
      give(context, properties);
      context.register(FolkmootAutoConfiguration.class);
      DefaultGenerationContext generation =
          new DefaultGenerationContext(
              new NameGenerator(ClassName.get("folkmoot.spring", "Application")),
              new FileSystemGeneratedFiles(folder));
      ClassName name = new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
      generation.writeGeneratedContent();
      return name.reflectionName();
    }
  }

  private void compile() throws IOException {
    String classPath = System.getProperty("java.class.path");
    try (Stream<Path> files = Files.walk(folder.resolve("sources"))) {
      String[] arguments =
          Stream.concat(
                  Stream.of("-proc:none", "-cp", classPath, "-d", folder + "/classes"),
                  files.filter(Files::isRegularFile).map(Path::toString))
              .toArray(String[]::new);
      assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    }
  }

  /** The code calls package-private methods of the starter, so both need one loader. */
  private URLClassLoader loaderOfGeneratedCode() throws IOException {
    ClassLoader withoutStarter =
        new ClassLoader(getClass().getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("folkmoot.spring.")) throw new ClassNotFoundException(name);
            return super.loadClass(name, resolve);
          }
        };
    URL starter = Connection.class.getProtectionDomain().getCodeSource().getLocation();
    return new URLClassLoader(
        new URL[] {folder.resolve("classes").toUri().toURL(), starter}, withoutStarter);
  }
}
