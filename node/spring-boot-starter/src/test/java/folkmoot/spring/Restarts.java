package folkmoot.spring;

import folkmoot.embedded.EmbeddedNode;
import folkmoot.node.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.springframework.beans.CachedIntrospectionResults;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Starts an application three times as DevTools does, each time with a thread and a class loader of
 * its own. It fails unless what they leave can be collected.
 */
final class Restarts {
  private static final String APPLICATION = "folkmoot.spring.app.Counters";

  private Restarts() {}

  private record Remains(WeakReference<Object> loader, WeakReference<Object> system) {}

  private static final class RestartLoader extends ClassLoader {
    RestartLoader() {
      super(Restarts.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.startsWith(APPLICATION) || name.contains("$$"))
        return super.loadClass(name, resolve);
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) return loaded;
      try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (file == null) throw new ClassNotFoundException(name);
        byte[] code = file.readAllBytes();
        return defineClass(name, code, 0, code.length);
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
    }
  }

  public static void main(String[] arguments) throws Exception {
    List<WeakReference<Object>> left = new ArrayList<>();
    // Spring keeps the first loader.
    left.add(runOnItsThread().system());
    for (Remains later : List.of(runOnItsThread(), runOnItsThread()))
      left.addAll(List.of(later.loader(), later.system()));
    Poll.until(
        () -> "nothing holds " + left.stream().map(WeakReference::get).toList(),
        () -> {
          System.gc();
          left.removeIf(reference -> reference.refersTo(null));
          return left.isEmpty();
        });
  }

  private static Remains runOnItsThread() throws Exception {
    FutureTask<Remains> run = new FutureTask<>(Restarts::run);
    Thread thread = new Thread(run, "restartedMain");
    thread.setContextClassLoader(new RestartLoader());
    thread.start();
    return run.get();
  }

  private static Remains run() throws ReflectiveOperationException {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Method system = EmbeddedNode.class.getDeclaredMethod("system");
    system.setAccessible(true);
    try (ConfigurableApplicationContext context =
        SpringApplication.run(
            loader.loadClass(APPLICATION),
            "--folkmoot.temporary=true",
            "--folkmoot.timeout=3m",
            "--folkmoot.keyspaces.counters.content=entities",
            "--folkmoot.keyspaces.keys.content=keys")) {
      return new Remains(
          new WeakReference<>(loader),
          new WeakReference<>(system.invoke(context.getBean(EmbeddedNode.class))));
    } finally {
      ResolvableType.clearCache();
      ReflectionUtils.clearCache();
      AnnotationUtils.clearCache();
      CachedIntrospectionResults.clearClassLoader(loader);
    }
  }
}
