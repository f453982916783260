package folkmoot.protocol.client;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.once.BundleOutcomes;
import java.util.ArrayList;
import java.util.List;

/** Turns the reply to many calls into the replies that they would have got alone. */
public final class BundleReplies {
  private BundleReplies() {}

  /** Returns a reply for each write of an {@link Operation.Bundle}. */
  public static List<ClientReply> of(ClientReply.Ran ran) {
    OutcomeReplies alone =
        new OutcomeReplies(ran.requestId(), false, ran.copies(), ran.at(), ran.served());
    List<ClientReply> replies = new ArrayList<>(ran.results().size());
    for (StepResult step : ran.results())
      replies.add(alone.reply(BundleOutcomes.of(step, ran.version())));
    return replies;
  }

  /** Returns replies for as many keys of an {@link Operation.ReadMany} as the page has. */
  public static List<ClientReply> of(ClientReply.Page page) {
    List<ClientReply> replies = new ArrayList<>(page.items().size());
    for (ScanRange.Item item : page.items())
      replies.add(
          item.version() == 0
              ? new ClientReply.Absent(page.requestId(), page.given(), page.served(), false)
              : new ClientReply.Found(
                  page.requestId(), item.value(), item.version(), page.given(), page.served()));
    return replies;
  }
}
