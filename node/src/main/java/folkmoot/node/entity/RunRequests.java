package folkmoot.node.entity;

import folkmoot.entity.EntityType;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.Message;
import folkmoot.workflow.run.Hash;
import folkmoot.workflow.run.Request;
import folkmoot.workflow.run.RunCommand;
import folkmoot.workflow.run.RunValues;

/**
 * Turns the requests of a workflow into the calls and messages that are stored. Their nonces do not
 * follow from the command: after a restore, another command may cause the same step.
 */
record RunRequests(EntityType<?, ?, ?> type, EntityCode.Invocation invocation) {
  Call call(Request.Step step, long limitMillis) {
    return new Call(
        Call.ACTIVITY + step.activity(),
        step.key().shortName(),
        step.input().bytes(),
        answer(step.answer(), step.key(), "onSuccess"),
        answer(step.answer(), step.key(), "onFailure"),
        limitMillis);
  }

  Message message(Request.Message request) {
    Request.Target to = request.to();
    Message message =
        new Message(
            nonce(request.key(), "message"),
            new EntityId(to.type(), to.id()),
            new CodeVersion(to.version(), to.compatibleWith()),
            request.command(),
            request.body().bytes());
    return request
        .answer()
        .map(answer ->
            message.with(
                new Attachment.Question(
                    answer(answer, request.key(), "onSuccess"),
                    answer(answer, request.key(), "onFailure"),
                    false)))
        .orElse(message);
  }

  private Message answer(RunCommand.Answered answer, Hash key, String role) {
    return new Message(
        nonce(key, role),
        invocation.message().to(),
        Requests.versionOf(type),
        RunCommand.Answered.class.getSimpleName(),
        RunValues.plain(answer).bytes());
  }

  private long nonce(Hash key, String role) {
    return invocation.options().rules().nonce().ofStep(key.toString(), role, invocation.message());
  }
}
