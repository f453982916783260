package folkmoot.deploy;

import folkmoot.deploy.command.Commands;
import folkmoot.deploy.terminal.ExitCode;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Entry point of {@code deploy/moot}. */
public final class Moot {
  private Moot() {}

  public static void main(String[] arguments) {
    Output output = new Output();
    // Whatever the locale says: JSON is UTF-8.
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    PrintStream err =
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
    int code = Commands.runProcess(out, err, arguments);
    out.flush();
    // A reader such as `head` may leave early, and that is no failure.
    if (code == 0 && !output.failure.isEmpty() && !output.failure.equals("Broken pipe")) {
      err.println("moot: the command was carried out, but its output is lost: " + output.failure);
      code = ExitCode.UNAVAILABLE.number();
    }
    err.flush();
    System.exit(code);
  }

  /** Remembers why standard output has failed, which a PrintStream keeps to itself. */
  private static final class Output extends FileOutputStream {
    volatile String failure = "";

    Output() {
      super(FileDescriptor.out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      try {
        super.write(bytes, offset, length);
      } catch (IOException failed) {
        failure = String.valueOf(failed.getMessage());
        throw failed;
      }
    }
  }
}
