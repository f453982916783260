package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import java.util.List;
import java.util.Optional;

/**
 * Writes and reads what an operator asks of a host. Each request travels as a command whose name no
 * client can send.
 */
public final class Repairs {
  /** Replaces the state. Its body is a {@link Change}. */
  public static final String SET = "\1set";

  /** Deletes the state and the timers. Its body is a {@link Change} without a state. */
  public static final String DELETE = "\1delete";

  /** Does the same, and erases all else that the entity has. */
  public static final String ERASE = "\1erase";

  /** Is followed by the version of the state, which the host migrates before it sets it. */
  private static final String SET_OLDER = SET + "/";

  /** Asks for the {@link Status} of the calls whose {@linkplain #numbers numbers} its body has. */
  public static final String SHOW_CALLS = "\1calls/show";

  /** Does the same, and begins their next attempts at once. */
  public static final String RETRY_CALLS = "\1calls/retry";

  /** Ends the attempts at calls that were {@linkplain CallRule#cancel cancelled}. */
  public static final String STOP_CALLS = "\1calls/stop";

  private static final String SEND = "\1send/";

  /**
   * A change of a state.
   *
   * @param versions of the record, of which it must have one; 0 stands for no record
   * @param isForAny true if any record will do
   * @param state JSON in UTF-8
   */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  public record Change(List<Long> versions, boolean isForAny, byte[] state) {
    public boolean isFor(long version) {
      return versions.contains(version) || (isForAny && version != 0);
    }

    public byte[] encode() {
      ByteWriter into = new ByteWriter();
      return into.list(versions, into::number).flag(isForAny).block(state).toBytes();
    }

    public static Change decode(byte[] bytes) {
      return ByteReader.readAll(
          bytes, from -> new Change(from.list(from::number), from.flag(), from.block()));
    }
  }

  /**
   * Describes the attempts that the present host has made at a call.
   *
   * @param attempts that it has begun
   * @param lastError empty text for none
   * @param isWaiting true if the host has it, and could begin an attempt
   */
  public record Status(int attempts, String lastError, String waitsFor, boolean isWaiting) {
    public static byte[] encode(List<Status> all) {
      ByteWriter into = new ByteWriter();
      return into.list(
              all,
              each ->
                  into.number(each.attempts)
                      .text(each.lastError)
                      .text(each.waitsFor)
                      .flag(each.isWaiting))
          .toBytes();
    }

    public static List<Status> decode(byte[] bytes) {
      return ByteReader.readAll(
          bytes,
          from ->
              from.list(
                  () -> new Status(from.smallNumber(), from.text(), from.text(), from.flag())));
    }
  }

  private Repairs() {}

  public static boolean isRepair(String command) {
    return command.startsWith("\1");
  }

  public static boolean isChange(String command) {
    return command.startsWith(SET) || command.equals(DELETE) || command.equals(ERASE);
  }

  /** Returns the command that sets a state of this version. */
  public static String set(int stateVersion) {
    return SET_OLDER + stateVersion;
  }

  public static Optional<Integer> stateVersionOf(String command) {
    return command.startsWith(SET_OLDER)
        ? Optional.of(Integer.valueOf(command.substring(SET_OLDER.length())))
        : Optional.empty();
  }

  public static boolean isAboutCalls(String command) {
    return command.startsWith("\1calls/");
  }

  /** Returns the name under which an operator sends a command, which may be an internal one. */
  public static String send(String command) {
    return SEND + command;
  }

  /** Returns the name that the code of the type has for a command. */
  public static String plainName(String command) {
    return command.startsWith(SEND) ? command.substring(SEND.length()) : command;
  }

  /** Returns a request about calls, by their numbers in the stream of their type. */
  public static Operation.Ask aboutCalls(
      String command, String type, List<Long> numbers, IdempotencyKey key, long nowMillis) {
    ByteWriter body = new ByteWriter();
    body.list(numbers, body::number);
    return new Operation.Ask(
        type, "calls", command, body.toBytes(), key, EntityLimits.LEAST_REMEMBER_MILLIS, nowMillis);
  }

  public static List<Long> numbers(Operation.Ask aboutCalls) {
    return ByteReader.readAll(aboutCalls.body(), from -> from.list(from::number));
  }
}
