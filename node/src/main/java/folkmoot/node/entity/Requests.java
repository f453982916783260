package folkmoot.node.entity;

import folkmoot.entity.EntityType;
import folkmoot.entity.json.SealedTypes;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.once.Digest;
import folkmoot.workflow.run.Run;
import java.util.function.ToLongFunction;

/** Turns what a handler asks for into the messages, calls and events that are stored. */
record Requests<C>(EntityType<C, ?, ?> type, String id, Nonces nonces) {
  /** An event of a run has a path and a name beside a value of the size of a message. */
  private static final int RUN_EVENT_BYTES = 4 << 10;

  private static final String MESSAGE = "message";
  private static final String SUCCESS = "onSuccess";
  private static final String FAILURE = "onFailure";

  /** Holds the two result commands of an ask, a call or an activity. */
  record Results(Nonces.Body onSuccess, Nonces.Body onFailure) {
    private static final Nonces.Body BLANK = new Nonces.Body("", Void.class, new byte[0]);
    static final Results NONE = new Results(BLANK, BLANK);
  }

  Results results(C onSuccess, C onFailure) {
    return new Results(command(type, onSuccess), command(type, onFailure));
  }

  <T> Message send(EntityType<T, ?, ?> target, String targetId, T command) {
    Nonces.Body body = command(target, command);
    return message(
        target,
        targetId,
        body,
        nonces
            .of("send", /* target= */ target.name(), /* name= */ targetId, 0, body)
            .applyAsLong(MESSAGE));
  }

  <T> Message ask(
      EntityType<T, ?, ?> target,
      String targetId,
      T command,
      Results results,
      boolean hasDeadline) {
    Nonces.Body body = command(target, command);
    ToLongFunction<String> nonce =
        nonces.of(
            "ask",
            /* target= */ target.name(),
            /* name= */ targetId,
            0,
            body,
            results.onSuccess(),
            results.onFailure());
    return message(target, targetId, body, nonce.applyAsLong(MESSAGE))
        .with(
            new Attachment.Question(
                message(type, id, results.onSuccess(), nonce.applyAsLong(SUCCESS)),
                message(type, id, results.onFailure(), nonce.applyAsLong(FAILURE)),
                hasDeadline));
  }

  Message timer(String name, long dueMillis, C command) {
    Nonces.Body body = command(type, command);
    return message(
        type, id, body, nonces.of("timer", "", name, dueMillis, body).applyAsLong(MESSAGE));
  }

  Call call(String target, String path, Nonces.Body body, Results results, long limitMillis) {
    ToLongFunction<String> nonce =
        nonces.of("call", target, path, 0, body, results.onSuccess(), results.onFailure());
    return new Call(
        target,
        path,
        body.json(),
        message(type, id, results.onSuccess(), nonce.applyAsLong(SUCCESS)),
        message(type, id, results.onFailure(), nonce.applyAsLong(FAILURE)),
        limitMillis);
  }

  StoredEvent emitted(Object event, boolean namesClass) {
    Nonces.Body body = body(type, event, "An event");
    return event(StoredEvent.Kind.EMITTED, body, namesClass ? body.type().getName() : "");
  }

  StoredEvent event(StoredEvent.Kind kind, Nonces.Body body, String className) {
    ToLongFunction<String> nonce = nonces.of("event", "", kind.name(), 0, body);
    Digest eventId = new Digest(nonce.applyAsLong("high"), nonce.applyAsLong("low"));
    return new StoredEvent(kind, eventId, versionOf(type), body.name(), body.json(), className);
  }

  private static Nonces.Body command(EntityType<?, ?, ?> target, Object command) {
    return body(target, command, "A message");
  }

  private static Nonces.Body body(EntityType<?, ?, ?> reader, Object value, String what) {
    Class<?> record = SealedTypes.classOf(value);
    int mostBytes = EntityLimits.MESSAGE_BYTES + (Run.isStateOf(reader) ? RUN_EVENT_BYTES : 0);
    byte[] json = BoundedJson.writeFaithfully(value, record, mostBytes, what, reader);
    return Nonces.Body.of(SealedTypes.simpleName(record), record, value, json, reader);
  }

  private static Message message(
      EntityType<?, ?, ?> target, String targetId, Nonces.Body body, long nonce) {
    return new Message(
        nonce, new EntityId(target.name(), targetId), versionOf(target), body.name(), body.json());
  }

  /** The target of a message may be a type that this node does not run, and has not checked. */
  static CodeVersion versionOf(EntityType<?, ?, ?> type) {
    if (type.compatibleWith() != type.version()) type.requireConsistent();
    return new CodeVersion(type.version(), type.compatibleWith());
  }
}
