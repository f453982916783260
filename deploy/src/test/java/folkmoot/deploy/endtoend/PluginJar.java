package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.entity.EntityProvider;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Packs a class of the tests, with its nested classes, as a plug-in of the nodes. */
final class PluginJar {
  private PluginJar() {}

  /** Compiles the sources of these plug-ins again, against a release and for {@link Java17}. */
  static void installForRelease(
      Path launcher, List<Class<? extends EntityProvider>> providers, Path folder)
      throws IOException {
    Path classes =
        Files.createDirectory(folder.resolveSibling("classes-of-" + folder.getFileName()));
    List<String> words = new ArrayList<>(List.of("--release", "17", "-parameters", "-proc:none"));
    try (Stream<Path> jars = Files.list(launcher.resolveSibling("target/folkmoot/lib"))) {
      String path =
          jars.map(Path::toString)
              .filter(jar -> jar.endsWith(".jar"))
              .collect(Collectors.joining(File.pathSeparator));
      words.addAll(List.of("-cp", path, "-d", classes.toString()));
    }
    for (Class<?> provider : providers)
      words.add("src/test/java/" + provider.getName().replace('.', '/') + ".java");
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, words.toArray(String[]::new))
        != 0) throw new AssertionError("the previous release must be able to compile " + providers);
    for (Class<? extends EntityProvider> provider : providers) {
      install(provider, folder);
      Path file = folder.resolve(provider.getSimpleName() + ".jar");
      try (FileSystem jar = FileSystems.newFileSystem(file)) {
        for (Class<?> member : provider.getNestMembers()) {
          String name = member.getName().replace('.', '/') + ".class";
          Files.write(jar.getPath(name), Files.readAllBytes(classes.resolve(name)));
        }
      }
    }
  }

  static void install(Class<? extends EntityProvider> provider, Path folder) throws IOException {
    Path file = Files.createDirectories(folder).resolve(provider.getSimpleName() + ".jar");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
      jar.putNextEntry(new JarEntry("META-INF/services/" + EntityProvider.class.getName()));
      jar.write(provider.getName().getBytes(UTF_8));
      for (Class<?> member : provider.getNestMembers()) {
        String name = member.getName().replace('.', '/') + ".class";
        jar.putNextEntry(new JarEntry(name));
        try (InputStream code = member.getResourceAsStream("/" + name)) {
          code.transferTo(jar);
        }
      }
    }
  }
}
