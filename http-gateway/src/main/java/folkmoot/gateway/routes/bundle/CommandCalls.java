package folkmoot.gateway.routes.bundle;

import folkmoot.client.transport.Bundle;
import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.client.BundlePart;
import folkmoot.gateway.client.CommandSplit;
import folkmoot.gateway.client.Origins;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.entities.EntityRoute;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.entity.CommandBundle;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.split.SplitRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Holds the commands of a bundle to entities. */
final class CommandCalls implements BundleCalls {
  private final GatewaySettings.Limits limits;
  private final Keyspace keyspace;
  private final BundleRequest bundle;
  private final LongSupplier wallMillis;
  private final CallSpans spans;
  private final CommandSplit split;

  CommandCalls(
      GatewaySettings.Limits limits,
      Keyspace keyspace,
      BundleRequest bundle,
      LongSupplier wallMillis,
      CallSpans spans) {
    this.limits = limits;
    this.keyspace = keyspace;
    this.bundle = bundle;
    this.split =
        new CommandSplit(new Origins(keyspace, SplitRules.STANDARD.ancestors()), bundle.callers());
    this.wallMillis = wallMillis;
    this.spans = spans;
  }

  @Override
  public void add(int position, Bundle.Item item, boolean isDone) throws BadRequest {
    String name = item.partitionKey();
    int bar = name.indexOf('|');
    String type = name.substring(0, Math.max(0, bar));
    Optional<CommandBundle.Command> sent = Optional.empty();
    try {
      if (isDone) return;
      if (bar < 0)
        throw BadRequest.bad(
            "The key of a command is type|id|Command", EntityRefusals.INVALID_COMMAND);
      String id = EntityRoute.entity(type, name.substring(bar + 1)).id();
      String command = item.key().substring(name.length() + 1);
      byte[] json = EntityRoute.command(command, new Body.Whole(item.value()), limits);
      sent =
          Optional.of(
              new CommandBundle.Command(position, id, command, json, spans.context(position)));
    } finally {
      split.add(keyspace.groupOf(name).id(), type, sent);
    }
  }

  @Override
  public List<BundlePart> parts() {
    return split.parts(bundle.key().orElseThrow(), wallMillis.getAsLong() - bundle.ageMillis());
  }

  @Override
  public Optional<Bundle.Results> results(BundlePart part, Answer answer) {
    if (!(answer.clientReply().orElse(null) instanceof ClientReply.EntityAnswer told))
      return Optional.empty();
    Map<Integer, Bundle.Result> taken = new HashMap<>();
    for (CommandBundle.Answer each : CommandSplit.answers(part, told))
      taken.put(each.position(), new Bundle.Result(each.position(), each.status(), 0, each.json()));
    List<Bundle.Result> results = new ArrayList<>(part.positions().length);
    for (int position : part.positions())
      results.add(
          taken.containsKey(position)
              ? taken.get(position)
              : BundleCalls.withoutBody(position, Bundle.Result.SEND_ALONE, 0));
    return Optional.of(new Bundle.Results(DataAnswers.leader(told.served()).orElse(""), results));
  }
}
