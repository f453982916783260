package folkmoot.deploy.command;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.access.AccessFile;
import folkmoot.gateway.json.UnicodeText;
import folkmoot.protocol.access.AccessGrant;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.access.AccessTokens;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "token",
    description = "Makes a token, and its line for the access file. It needs no running cluster.")
final class TokenCommand extends MootCommand {
  @Parameters(paramLabel = "NAME", description = "Names the client in the audit log.")
  String name;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description = "read (the default), write or admin.")
  String role = "read";

  @Option(
      names = "--keyspace",
      paramLabel = "NAMES",
      description =
          "Such as orders, 'orders*', _services or '*', with commas between. Default: none.")
  List<String> keyspaces = new ArrayList<>();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Expiry, such as 2030-01-31 or 2030-01-31T12:00:00Z.")
  String until;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "Appends the line to this access file.")
  Path file;

  TokenCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    String token = AccessTokens.create(new SecureRandom());
    String line = grant(AccessTokens.hash(token)).line();
    if (file != null) append(line);
    terminal.say(token);
    terminal.result(object().put("name", name).put("token", token).put("line", line));
    if (!terminal.json()) {
      terminal.complain(
          file == null
              ? "the token is shown only once; add this line to the ACCESS_FILE of every node:"
              : "the token is shown only once; this line was added to "
                  + Terminal.plain(file.toString())
                  + ":");
      terminal.detail(line);
    }
    return ExitCode.OK;
  }

  private AccessGrant grant(String hash) {
    AccessGrant grant;
    try {
      grant =
          AccessGrant.of(
              name,
              role,
              keyspaces.isEmpty() ? AccessGrant.NONE : String.join(",", keyspaces),
              hash,
              Optional.ofNullable(until));
    } catch (IllegalArgumentException wrong) {
      throw Failure.usage(wrong.getMessage());
    }
    if (grant.keyspaces().isEmpty() && grant.role() != AccessRole.READ)
      throw Failure.usage("--role " + role + " needs --keyspace; '*' is all keyspaces");
    if (grant.until().filter(Instant.now()::isAfter).isPresent())
      throw Failure.usage("--until " + until + " has passed: name a later time");
    return grant;
  }

  /** Appends in one write and in the encoding of the file, which keeps its owner and its mode. */
  private void append(String line) {
    try {
      byte[] before = {};
      if (Files.exists(file)) {
        AccessFile.requireUsable(file);
        before = Files.readAllBytes(file);
      }
      Charset charset = UnicodeText.charset(before);
      String gap = before.length == 0 || new String(before, charset).endsWith("\n") ? "" : "\n";
      appendWhole((gap + line + "\n").getBytes(charset));
    } catch (IllegalArgumentException wrong) {
      throw Failure.usage(Terminal.plain(wrong.getMessage()));
    } catch (IOException failed) {
      throw Failure.usage(
          Terminal.plain("cannot write " + file + ": " + FileProblem.reason(failed)));
    }
  }

  /** A full disk may take a part of the line, and nodes would then refuse the whole file. */
  private void appendWhole(byte[] line) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      long size = channel.size();
      try {
        for (ByteBuffer rest = ByteBuffer.wrap(line); rest.hasRemaining(); ) channel.write(rest);
      } catch (IOException failed) {
        channel.truncate(size);
        throw failed;
      }
    }
  }
}
