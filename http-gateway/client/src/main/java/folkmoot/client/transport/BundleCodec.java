package folkmoot.client.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes and reads the calls of a bundle and their answers. The readers throw an {@link
 * IllegalArgumentException} that names what is wrong. This comment specifies the format for other
 * clients, and docs/http-api.md has the guarantees of bundles.
 *
 * <h2>Request</h2>
 *
 * <p>A bundle is a POST to {@code /v1/keyspaces/{keyspace}/bundles/KIND}, with up to 256 calls in
 * at most 256 KiB. It takes the parameter {@code timeout}, and no session token. All kinds but
 * {@code reads} need an {@code Idempotency-Key}, which is stored once for each log entry. That of
 * {@code commands} is remembered for a minute.
 *
 * <table>
 *   <caption>Kinds of bundles</caption>
 *   <tr><th>kind<th>codes of its verbs<th>content of the Raft keyspace
 *   <tr><td>{@code reads}<td>1 get<td>keys
 *   <tr><td>{@code writes}<td>2 put, 3 delete, 4 increment<td>keys
 *   <tr><td>{@code appends}<td>5 append<td>streams
 *   <tr><td>{@code commands}<td>6 command<td>entities
 * </table>
 *
 * <p>The body is the byte 1, followed by the calls. Its content type does not matter. All numbers
 * are big-endian, and only those of 8 bytes are signed.
 *
 * <table>
 *   <caption>Fields of a call</caption>
 *   <tr><th>field<th>bytes<th>content
 *   <tr><td>verb<td>1<td>its code
 *   <tr><td>key<td>2 for the length, then UTF-8<td>the key; for an append, the name of the
 *       stream, of at most 200 bytes; for a command, its type, id and name, joined by vertical bars
 *   <tr><td>condition<td>8<td>of a put or a delete: 0 for none, -1 if the key must be absent,
 *       or the version that it must have; else 0
 *   <tr><td>number<td>8<td>what an increment adds, or the {@code ttl} of a put; else 0
 *   <tr><td>value<td>4 for the length, then JSON<td>the body that the put, append or command
 *       would have as a request of its own; else empty
 * </table>
 *
 * <h2>Answer</h2>
 *
 * <p>The answer is 200, and its body is a series of frames. The node waits up to 20 ms for all
 * partitions, and then sends each frame as soon as it is ready. So a partition without a leader
 * delays the others only that long. A frame has the length of the rest of the frame (4 bytes), the
 * id of the leader (2 for the length, then UTF-8), and then results.
 *
 * <table>
 *   <caption>Fields of a result</caption>
 *   <tr><th>field<th>bytes<th>content
 *   <tr><td>position<td>1<td>the position of the call in the bundle, from 0
 *   <tr><td>status<td>2<td>the HTTP status that the call would get as a request of its own,
 *       or 303
 *   <tr><td>number<td>8<td>the version of the key or the stream, or the sum; for a 429, the
 *       seconds of {@code Retry-After}
 *   <tr><td>body<td>4 for the length, then JSON<td>the value of a get, the answer of a command,
 *       or an error of docs/errors.md. A missing key has a 404 without a body
 * </table>
 *
 * <p>Status 303 asks you to send the call as a request of its own; no attempt of the bundle will
 * apply it. The reasons are: the value of a get did not fit into the answer; a transaction has
 * locked the key of this call or of an earlier get; or a command was left out, for example because
 * its name is unknown.
 *
 * <h2>Retries</h2>
 *
 * <p>The outcome of a call without a result is unknown. Send the same bytes to any node, with the
 * same {@code Idempotency-Key} and {@code X-Call-Stamp}, and with {@code X-Attempt-Age}. Never move
 * a call of unknown outcome to another request.
 *
 * <p>In a retry, {@code ?done=} names the calls that already have results, as a bitmap in
 * hexadecimal bytes. The lowest bit of the first byte is the first call, so {@code done=05} skips
 * the first and the third. Skip all calls of a frame or none: otherwise the remaining calls of that
 * log entry get {@code idempotency_key_reused}.
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>The values in one answer have at most 512 KiB. Each partition gets a part of that room in
 *       proportion to its calls. For example, if 75 of 100 gets go to one partition, their values
 *       may have about 384 KiB together. A get whose value does not fit has the status 303.
 *   <li>A bundle has at most 64 log entries in flight, divided equally among its partitions, but at
 *       least one for each. For example, a bundle that writes to four partitions has 16 for each.
 *       If it puts one key 20 times, which takes 20 entries, four of them wait until earlier ones
 *       have ended.
 *   <li>The results of an entry are stored with its idempotency key. They take 3 bytes for each put
 *       and about 40 for each append, so about 10 KiB for 256 appends.
 *   <li>The rate limit admits a bundle if the client's allowance has one request left. The other
 *       calls overdraw the allowance, and the client must wait until it has refilled.
 * </ul>
 *
 * <h2>Refusals</h2>
 *
 * <p>A malformed bundle or {@code done} gets 400 {@code invalid_bundle}, and a bundle that is too
 * large gets 413. One for a keyspace of the wrong strategy or content gets 400 {@code not_offered}
 * or {@code internal_keyspace}. Nothing of a refused bundle is applied. Error texts count the calls
 * from 1.
 *
 * <p>A bundle without calls is a safe way to ask whether a keyspace takes bundles.
 */
public final class BundleCodec {
  public static final String MEDIA_TYPE = "application/octet-stream";

  private static final byte VERSION = 1;
  private static final int ITEM_BYTES = 1 + 2 + 8 + 8 + 4;
  private static final int RESULT_BYTES = 1 + 2 + 8 + 4;

  /** No node comes near it. */
  private static final int MAX_FRAME_BYTES = 4 << 20;

  private BundleCodec() {}

  /** Returns at least as many bytes as a call takes. */
  public static int mostBytes(Bundle.Item item) {
    return ITEM_BYTES + 3 * item.key().length() + item.value().length;
  }

  public static byte[] write(List<Bundle.Item> items) {
    byte[][] keys = new byte[items.size()][];
    int size = 1;
    for (int at = 0; at < keys.length; at++) {
      keys[at] = items.get(at).key().getBytes(UTF_8);
      size += ITEM_BYTES + keys[at].length + items.get(at).value().length;
    }
    ByteBuffer into = ByteBuffer.allocate(size).put(VERSION);
    for (int at = 0; at < keys.length; at++) {
      Bundle.Item item = items.get(at);
      into.put((byte) item.verb().code).putShort((short) keys[at].length).put(keys[at]);
      into.putLong(item.condition()).putLong(item.number());
      into.putInt(item.value().length).put(item.value());
    }
    return into.array();
  }

  public static List<Bundle.Item> read(Bundle.Kind kind, byte[] body) {
    ByteBuffer from = ByteBuffer.wrap(body);
    if (body.length == 0 || from.get() != VERSION)
      throw new IllegalArgumentException("A bundle begins with a byte for its version, which is 1");
    List<Bundle.Item> items = new ArrayList<>();
    while (from.hasRemaining()) {
      if (items.size() == Bundle.MAX_CALLS)
        throw new IllegalArgumentException("A bundle has at most " + Bundle.MAX_CALLS + " calls");
      try {
        items.add(item(kind, from));
      } catch (BufferUnderflowException | IllegalArgumentException malformed) {
        String cause =
            malformed instanceof BufferUnderflowException
                ? "it is cut short"
                : malformed.getMessage();
        throw new IllegalArgumentException("Call " + (items.size() + 1) + ": " + cause, malformed);
      }
    }
    return items;
  }

  private static Bundle.Item item(Bundle.Kind kind, ByteBuffer from) {
    Bundle.Verb verb = verb(kind, from.get());
    String key = text(from);
    long condition = from.getLong();
    long number = from.getLong();
    byte[] value = bytes(from, from.getInt());
    boolean isPut = verb == Bundle.Verb.PUT;
    if (condition < Bundle.Item.IF_ABSENT)
      throw new IllegalArgumentException("a condition is 0, -1 or a version");
    if (condition != Bundle.Item.ALWAYS && !isPut && verb != Bundle.Verb.DELETE)
      throw new IllegalArgumentException("only a put and a delete have a condition");
    if (number != 0 && !isPut && verb != Bundle.Verb.INCREMENT)
      throw new IllegalArgumentException("only a put and an increment have a number");
    if (value.length > 0 && !isPut && verb != Bundle.Verb.APPEND && verb != Bundle.Verb.COMMAND)
      throw new IllegalArgumentException("only a put, an append and a command have a value");
    return new Bundle.Item(verb, key, value, condition, number);
  }

  private static Bundle.Verb verb(Bundle.Kind kind, int code) {
    for (Bundle.Verb verb : Bundle.Verb.values())
      if (verb.code == code && verb.kind() == kind) return verb;
    throw new IllegalArgumentException("a bundle of " + kind.label() + " has no verb " + code);
  }

  private static String text(ByteBuffer from) {
    byte[] bytes = bytes(from, Short.toUnsignedInt(from.getShort()));
    String text = new String(bytes, UTF_8);
    try {
      // Only text with the replacement character can have come from other bytes.
      if (text.indexOf(0xFFFD) >= 0) UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      return text;
    } catch (CharacterCodingException malformed) {
      throw new IllegalArgumentException("a key is not valid UTF-8", malformed);
    }
  }

  private static byte[] bytes(ByteBuffer from, int length) {
    if (length < 0 || length > from.remaining()) throw new BufferUnderflowException();
    byte[] bytes = new byte[length];
    from.get(bytes);
    return bytes;
  }

  /** Returns one frame of an answer. */
  public static byte[] write(Bundle.Results part) {
    byte[] leader = part.leader().getBytes(UTF_8);
    int size = 2 + leader.length;
    for (Bundle.Result result : part.results()) size += RESULT_BYTES + result.body().length;
    ByteBuffer into = ByteBuffer.allocate(4 + size).putInt(size);
    into.putShort((short) leader.length).put(leader);
    for (Bundle.Result result : part.results()) {
      into.put((byte) result.position()).putShort((short) result.status());
      into.putLong(result.number()).putInt(result.body().length).put(result.body());
    }
    return into.array();
  }

  /** Reads the next frame of an answer. If it is not there whole, the buffer stays as it is. */
  public static Optional<Bundle.Results> readFrame(ByteBuffer answer) {
    if (answer.remaining() < 4) return Optional.empty();
    int size = answer.getInt(answer.position());
    if (size < 0 || size > MAX_FRAME_BYTES)
      throw new IllegalArgumentException("a frame has " + size + " bytes");
    if (answer.remaining() - 4 < size) return Optional.empty();
    ByteBuffer from = answer.slice(answer.position() + 4, size);
    answer.position(answer.position() + 4 + size);
    try {
      String leader = text(from);
      List<Bundle.Result> results = new ArrayList<>();
      while (from.hasRemaining())
        results.add(
            new Bundle.Result(
                Byte.toUnsignedInt(from.get()),
                from.getShort(),
                from.getLong(),
                bytes(from, from.getInt())));
      return Optional.of(new Bundle.Results(leader, results));
    } catch (BufferUnderflowException cut) {
      throw new IllegalArgumentException("a frame is cut short", cut);
    }
  }
}
