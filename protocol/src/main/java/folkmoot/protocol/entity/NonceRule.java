package folkmoot.protocol.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Digest;
import java.util.List;

/**
 * Derives the nonces of a command's requests from their cause, so that a replay after a restore
 * gives the same idempotency keys. In doubt two nonces must differ: work is then repeated, whereas
 * an equal key makes a provider drop it silently. The hash must never change.
 */
public interface NonceRule {
  NonceRule STANDARD = new NonceRule() {};

  /**
   * Describes all that a handler has asked for in one call of its context.
   *
   * @param name of a timer or an activity, or the path of a call
   * @param bodies of the request and of its result commands, each with its name and as sorted JSON
   * @param dueMillis of a timer; otherwise 0
   */
  record Request(String kind, String target, String name, List<String> bodies, long dueMillis) {}

  /** Returns the nonce of a client's command whose key is never used for another one. */
  static long ofCommand(Asked command) {
    return Digest.of(command.key().getBytes(UTF_8)).high();
  }

  /** Returns the nonce of a client's command whose key may be used again for other work. */
  default long ofCommand(Asked command, RequestCount earlier) {
    return Digest.of(new ByteWriter().text(command.key()).number(earlier.count()).toBytes()).high();
  }

  /** Returns the step that ends a count, when its entity has lost its record. */
  default Step afterDeletion(EntityId entity, boolean isErased) {
    return new Step.Extend(
        IdKeys.requests(entity), (isErased ? IdKeys.KEPT : IdKeys.KEPT_AFTER_DELETION).toMillis());
  }

  /**
   * Returns one nonce of a step of a workflow. Its cause does not count, since after a restore
   * another branch may end last.
   *
   * @param key follows from the run, and from the name and the input of the step
   */
  default long ofStep(String key, String role, Message cause) {
    return Digest.of(new ByteWriter().text(key).text(role).toBytes()).high();
  }

  /** Returns what makes two requests equal. */
  default Request identity(Request request) {
    return request;
  }

  /**
   * Returns one nonce of a request.
   *
   * @param earlier the number of equal requests earlier in the same command
   * @param role tells the nonces of one request apart
   */
  default long derive(String keyspace, Message cause, Request request, int earlier, String role) {
    ByteWriter all =
        new ByteWriter()
            .text(keyspace)
            .text(cause.to().toString())
            .text(cause.command())
            .bits(cause.nonce());
    all.text(request.kind())
        .text(request.target())
        .text(request.name())
        .list(request.bodies(), all::text);
    return Digest.of(all.bits(request.dueMillis()).number(earlier).text(role).toBytes()).high();
  }
}
