package folkmoot.deploy.lock;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A command that was started.
 *
 * @param process empty if it has ended at once
 * @param exitCode 128 and the number of the signal, if one has ended it
 */
record Child(Optional<ProcessHandle> process, CompletableFuture<Integer> exitCode) {
  private static final int EINTR = 4;
  private static final int ENOEXEC = 8;
  private static final short POSIX_SPAWN_SETSIGMASK = 8;

  /** More than any C library needs for the opaque types of posix_spawn(3). */
  private static final int OPAQUE_BYTES = 1024;

  private static final int OPAQUE_ALIGNMENT = 16;

  /** Starts a command with the environment of the JVM and its standard streams. */
  static Child start(List<String> command, Map<String, String> variables) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().putAll(variables);
    Process process = builder.start();
    return new Child(
        Optional.of(process.toHandle()), process.onExit().thenApply(Process::exitValue));
  }

  /**
   * Starts a command as its caller would have. ProcessBuilder would close all descriptors above 2.
   *
   * @throws UnsatisfiedLinkError if the C library cannot be called
   */
  static Child spawn(List<String> command, Caller caller) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment pid = arena.allocate(JAVA_INT);
      int error = spawn(command, caller, pid, arena);
      if (error == ENOEXEC) {
        // A script without a first line that names its program is one for the shell.
        error =
            spawn(
                Stream.concat(Stream.of("/bin/sh", "-c", "exec \"$0\" \"$@\""), command.stream())
                    .toList(),
                caller,
                pid,
                arena);
      }
      if (error != 0)
        throw new IOException("cannot run " + command.get(0) + ": " + Libc.describe(error));
      int started = pid.get(JAVA_INT, 0);
      Optional<ProcessHandle> process = ProcessHandle.of(started);
      return new Child(process, CompletableFuture.supplyAsync(() -> await(started)));
    }
  }

  private static int spawn(List<String> command, Caller caller, MemorySegment pid, Arena arena) {
    MemorySegment actions = arena.allocate(OPAQUE_BYTES, OPAQUE_ALIGNMENT);
    MemorySegment attributes = arena.allocate(OPAQUE_BYTES, OPAQUE_ALIGNMENT);
    MemorySegment noSignals = arena.allocate(OPAQUE_BYTES, OPAQUE_ALIGNMENT);
    Libc.call("posix_spawn_file_actions_init", actions);
    for (String open : Objects.requireNonNull(new File("/proc/self/fd").list()))
      if (!caller.descriptors().contains(Integer.valueOf(open)))
        Libc.call("posix_spawn_file_actions_addclose", actions, Integer.valueOf(open));
    // The threads of the JVM block SIGQUIT.
    Libc.call("sigemptyset", noSignals);
    Libc.call("posix_spawnattr_init", attributes);
    Libc.call("posix_spawnattr_setsigmask", attributes, noSignals);
    Libc.call("posix_spawnattr_setflags", attributes, POSIX_SPAWN_SETSIGMASK);
    MemorySegment words = strings(command, UTF_8, arena);
    MemorySegment program = words.get(ADDRESS, 0);
    MemorySegment environment = strings(caller.environment(), ISO_8859_1, arena);
    int error =
        Libc.call("posix_spawnp", pid, program, actions, attributes, words, environment).value();
    Libc.call("posix_spawn_file_actions_destroy", actions);
    return error;
  }

  /** Returns an array of C strings that ends with a null pointer. */
  private static MemorySegment strings(List<String> texts, Charset charset, Arena arena) {
    MemorySegment array = arena.allocate(ADDRESS, texts.size() + 1L);
    for (int i = 0; i < texts.size(); i++)
      array.setAtIndex(ADDRESS, i, arena.allocateFrom(texts.get(i), charset));
    return array;
  }

  private static int await(int pid) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment written = arena.allocate(JAVA_INT);
      while (true) {
        Libc.Result result = Libc.call("waitpid", pid, written, 0);
        if (result.value() >= 0) break;
        if (result.errno() != EINTR)
          throw new IllegalStateException("the exit code of the command is lost");
      }
      int status = written.get(JAVA_INT, 0);
      int signal = status & 0x7f;
      return signal == 0 ? (status >> 8) & 0xff : 128 + signal;
    }
  }
}
