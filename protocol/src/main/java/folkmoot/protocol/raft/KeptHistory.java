package folkmoot.protocol.raft;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says what a node can make of its ancestors for a child that has no state. It travels in the
 * headers of the answer to an inspection.
 *
 * @param end the node has all entries up to this one. That is at most the seal of the parent
 * @param hasRoom the disk has room for the divided state
 */
public record KeptHistory(LogPosition end, boolean hasRoom) {
  private static final String TERM = "keptTerm";
  private static final String INDEX = "keptIndex";
  private static final String ROOM = "hasRoom";

  public SortedMap<String, String> toHeaders() {
    SortedMap<String, String> headers = new TreeMap<>();
    headers.put(TERM, Long.toString(end.term()));
    headers.put(INDEX, Long.toString(end.index()));
    headers.put(ROOM, Boolean.toString(hasRoom));
    return headers;
  }

  public static Optional<KeptHistory> of(Map<String, String> headers) {
    return Optional.ofNullable(headers.get(INDEX))
        .map(index -> new LogPosition(Long.parseLong(headers.get(TERM)), Long.parseLong(index)))
        .map(end -> new KeptHistory(end, Boolean.parseBoolean(headers.get(ROOM))));
  }
}
