package folkmoot.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Connects Jazzer to a fuzz target, for {@code deploy/fuzz}. A target is a test class beside its
 * parser with two static methods: {@code seeds()} returns valid inputs, and {@code read(byte[])}
 * throws on anything but a value or a documented error.
 */
public final class Fuzzer {
  private static final long FIXED_BYTES = 16 << 20;
  private static final long BYTES_PER_INPUT_BYTE = 4096;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static Method read;

  private Fuzzer() {}

  /** Takes the class of the target, and the folder for its seeds. */
  @SuppressWarnings("unchecked")
  public static void fuzzerInitialize(String[] arguments) throws Exception {
    Class<?> target = Class.forName(arguments[0]);
    Method seeds = target.getDeclaredMethod("seeds");
    read = target.getDeclaredMethod("read", byte[].class);
    AccessibleObject.setAccessible(new Method[] {seeds, read}, true);
    int number = 0;
    for (byte[] seed : (List<byte[]>) seeds.invoke(null))
      Files.write(Path.of(arguments[1], "seed-" + number++), seed);
  }

  public static void fuzzerTestOneInput(byte[] input) throws Throwable {
    long limit = FIXED_BYTES + BYTES_PER_INPUT_BYTE * input.length;
    if (allocatedFor(input) <= limit) return;
    // The first reading may have loaded and instrumented classes, so a second one decides.
    if (allocatedFor(input) > limit)
      throw new AssertionError("the parser allocates more than " + limit + " bytes");
  }

  private static long allocatedFor(byte[] input) throws Throwable {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    try {
      read.invoke(null, (Object) input);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }
}
