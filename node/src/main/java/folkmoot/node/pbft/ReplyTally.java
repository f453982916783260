package folkmoot.node.pbft;

import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the members whose replies to one request agree. Of a large reply it keeps only a hash,
 * since the next one may be seconds behind, and each keyspace of the node may wait so.
 */
final class ReplyTally {
  private sealed interface Content {}

  private record Whole(long sequence, List<OperationResult> results) implements Content {}

  private record Hashed(Hash hash) implements Content {}

  private record Told(long view, Content content) {}

  private final SortedMap<String, Told> byMember = new TreeMap<>();

  /** Notes a reply, and returns the view of each member that has said the same, with this one. */
  List<Long> add(String member, Reply reply) {
    Content content = contentOf(reply);
    byMember.put(member, new Told(reply.view(), content));
    return byMember.values().stream()
        .filter(told -> told.content().equals(content))
        .map(Told::view)
        .toList();
  }

  void clear() {
    byMember.clear();
  }

  private static Content contentOf(Reply reply) {
    if (RequestTable.bytes(reply) <= LargeAnswers.SMALL_BYTES)
      return new Whole(reply.sequence(), reply.results());
    Reply ofAnyView = new Reply(0, 0, 0, reply.sequence(), reply.results());
    return new Hashed(Hash.of(MessageCodec.encode("", ofAnyView)));
  }
}
