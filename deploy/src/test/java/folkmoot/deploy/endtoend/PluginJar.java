package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.entity.EntityProvider;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Packs a class of the tests, with its nested classes, as a plug-in of the nodes. */
final class PluginJar {
  private PluginJar() {}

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
