package folkmoot.protocol.heap;

import java.util.Locale;

/** Names a use of the heap. The first four divide all of it, and the others are parts of work. */
public enum Share {
  /** The actors of an idle node, and its caches. They count as full. */
  NODE,
  /** The copies of partitions, even while they are idle. */
  COPIES,
  CRDT_VALUES,
  /** All work in progress. It also gets what the copies and the CRDT values leave unused. */
  WORK,
  /** The large states and transactions of entities that are in a turn. */
  ENTITY_TURNS,
  /** The messages and timers of entities that are relayed or wait for their turn. */
  ENTITY_MESSAGES,
  /** The open calls of entities to participants. */
  ENTITY_CALLS,
  /** Large input that admission control does not count, such as the heads of requests. */
  HTTP_INPUT,
  /** The bodies of requests, with their copies on the way to the disk. */
  REQUEST_BODIES,
  /** The keys of large batches. */
  BATCH_KEYS,
  /** The requests of other gateways that wait for an engine of this node. */
  FORWARDED_REQUESTS,
  /** The room for the results of transactions that read. */
  TRANSACTION_RESULTS,
  /** The large answers of engines on their way to the gateway. */
  READS,
  /** The results that scans and transactions keep while they wait for further partitions. */
  PARTIAL_RESULTS,
  /** The large pages of exports, until they are responses. */
  EXPORT_PAGES,
  /** The large values that requests to quorum keyspaces hold. */
  QUORUM_VALUES,
  /** The large responses that their clients have not taken yet. */
  UNSENT_RESPONSES,
  /** The same for the lines of multi requests. */
  UNSENT_LINES,
  /** The same for the events of subscriptions. */
  UNSENT_EVENTS,
  /** The same for the changes of watches. */
  UNSENT_CHANGES,
  /** The latest changes of the partitions that are watched. */
  RECENT_CHANGES,
  /** The names of the changed keys that watches of CRDT keyspaces have yet to report. */
  CHANGED_KEYS,
  /** The log entries and the values of quorum keyspaces that wait for the disk. */
  UNSYNCED_WRITES,
  /** The committed entries that wait for their state machines. */
  UNAPPLIED_ENTRIES,
  /** The snapshots that this node sends, and the parts of quorum partitions that it fetches. */
  CATCH_UP,

  /** The batches that the members of PBFT groups have yet to execute, or keep for others. */
  PBFT_BATCHES,
  /** The messages that wait at the members of PBFT groups. */
  PBFT_MESSAGES,
  /** The replies that these members keep for clients that ask again. */
  PBFT_REPLIES,
  /** The messages that wait for other nodes. */
  LINKS;

  public boolean isPartOfWork() {
    return compareTo(WORK) > 0;
  }

  /** Returns the name in metrics and errors. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
