package folkmoot.deploy.lock;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Calls functions of the C library. None of them may be variadic, since some platforms pass such
 * arguments differently. A call throws {@link UnsatisfiedLinkError} if its function cannot be
 * linked.
 */
@SuppressWarnings("restricted") // The launcher enables native access for `moot lock`.
final class Libc {
  private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
  private static final long ERRNO = STATE.byteOffset(PathElement.groupElement("errno"));

  /** A function has returned this value, and left this {@code errno}. */
  record Result(int value, int errno) {}

  private Libc() {}

  /**
   * Calls a function that returns an {@code int}.
   *
   * @param arguments each is an {@code int}, a {@code short}, or a segment for a pointer
   */
  static Result call(String name, Object... arguments) {
    MemoryLayout[] layouts = Stream.of(arguments).map(Libc::layout).toArray(MemoryLayout[]::new);
    MethodHandle function =
        link(
            name,
            FunctionDescriptor.of(JAVA_INT, layouts),
            Linker.Option.captureCallState("errno"));
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(STATE);
      List<Object> all = new ArrayList<>(List.of(arguments));
      all.addFirst(state);
      int value = (int) invoke(function, all);
      return new Result(value, state.get(JAVA_INT, ERRNO));
    }
  }

  /** Returns the text of an error number. */
  static String describe(int error) {
    MethodHandle strerror = link("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));
    MemorySegment text = (MemorySegment) invoke(strerror, List.of(error));
    return text.reinterpret(Long.MAX_VALUE).getString(0);
  }

  private static MemoryLayout layout(Object argument) {
    return switch (argument) {
      case Integer _ -> JAVA_INT;
      case Short _ -> JAVA_SHORT;
      case MemorySegment _ -> ADDRESS;
      default -> throw new IllegalArgumentException("C has no type for " + argument.getClass());
    };
  }

  private static MethodHandle link(String name, FunctionDescriptor type, Linker.Option... options) {
    try {
      Linker linker = Linker.nativeLinker();
      MemorySegment address =
          linker
              .defaultLookup()
              .find(name)
              .orElseThrow(() -> new UnsatisfiedLinkError("the C library has no " + name));
      return linker.downcallHandle(address, type, options);
    } catch (UnsupportedOperationException | IllegalCallerException refused) {
      throw new UnsatisfiedLinkError("Java cannot call the C library: " + refused.getMessage());
    }
  }

  private static Object invoke(MethodHandle function, List<Object> arguments) {
    try {
      return function.invokeWithArguments(arguments);
    } catch (RuntimeException | Error unchecked) {
      throw unchecked;
    } catch (Throwable checked) {
      throw new IllegalStateException("a C function throws nothing", checked);
    }
  }
}
