package folkmoot.protocol;

/**
 * Lists each feature that an older node cannot read, with the {@linkplain Release level} of the
 * format that it needs, in ascending order. All that one release adds shares one new format.
 *
 * <p>A feature is named with words from the row of its format in {@code docs/formats.md}.
 */
public enum Format {
  /** All that the first release stores and sends. */
  FOUNDING(1),
  /** The strategy {@code pbft}. */
  PBFT(2),
  /** The message {@code JoinBlocked}. Nodes also read unknown fields and unknown strategies. */
  JOIN_BLOCKED(2),
  /** The strategies {@code quorum} and {@code multi_master}. */
  QUORUM(3),
  /** The message {@code NodeReport}. */
  REPORTS(4),
  /** Nodes are added, removed and replaced. */
  MEMBERSHIP(5),
  /** Locks, streams and sagas, and other steps of transactions than put, delete and get. */
  SERVICES(6),
  /** Messages between the engines of a plug-in. */
  PLUG_INS(6),
  /** The compact form of large sets and maps. */
  COMPACT_FORM(7),
  /** The message {@code CrdtBudget}. */
  MEMORY_BUDGETS(7),
  /** Urgent frames travel apart from bulk data. Older nodes have no recipient for that lane. */
  EXPRESS_LANE(7),
  /** The versions of a keyspace begin above 0. */
  BASE_OF_VERSIONS(8),
  /** A write carries the age of its first attempt. */
  ATTEMPT_AGE(9),
  /** Older releases assume that the settings of a keyspace never change. */
  CHANGING_KEYSPACES(9),
  /** Older releases would look for a key with a tag in another partition. */
  PARTITION_BY_TAG(9),
  /** Scans and deletions have bounds, which older releases would ignore. */
  RANGES(9),
  /** The policy {@code merge} and lifetimes in quorum keyspaces. */
  QUORUM_MERGE_AND_TTL(9),
  /** Keys of CRDT keyspaces can be deleted. */
  DELETING_CRDT_KEYS(9),
  /** An event has an id or metadata. */
  EVENT_METADATA(9),
  /** A saga keeps the result of a step, and passes it on as an input. */
  SAGA_RESULT(9),
  /** The copies of a group are compared by their hashes. */
  VERIFY(9),
  /** Keyspaces of streams. Older releases would serve their records as keys. */
  STREAMS(10),
  /** Keyspaces of entities. */
  ENTITIES(11),
  /** Keys are loaded as a sorted file. */
  BULK_IMPORTS(12),
  /** The watch history refers to a large value instead of copying it. */
  HISTORY_THAT_REFERS(12),
  /** Older nodes get forwarded puts and their answers as CBOR. */
  FORWARDED_PUTS_IN_BINARY(12),
  /** The asks, answers, deadlines and indexes of entities. */
  ASK_AND_INDEX(13),
  /** One entry of the log has many writes. */
  BUNDLES(14),
  /** A host takes many commands to entities at once. */
  BUNDLES_OF_COMMANDS(15),
  /** The watch history omits the values of events. */
  HISTORY_WITHOUT_EVENTS(15),
  /** Erasures, changes and long names in keyspaces of streams. */
  ERASURES(16),
  /** Transactions and cuts across partitions. */
  ACROSS_PARTITIONS(17),
  /** The stored answers to requests with idempotency keys have a limit in bytes. */
  BYTES_OF_STORED_ANSWERS(18),
  /** A node confirms the frames that it has read. No stored data depends on it. */
  FLOW_CONTROL(18),
  /** A PBFT request ends the watch history of its group. Older members refuse such a request. */
  PBFT_WITHOUT_HISTORY(18),
  /** Writes carry the stamps of their calls, and transactions have time windows. */
  STAMPS(18),
  /** The activities of entities, and their asks with a deadline. */
  ACTIVITIES(18),
  /** Messages, timers and calls of entities store the context of their trace. */
  TRACES(18),
  /** One entry adopts the records that a restore has staged beside the log. */
  STAGED_LOADS(18),
  /** A keyspace gets more partitions. */
  SPLITS(18),
  /** A saga stores the context of its trace. */
  SAGA_TRACES(19),
  /** A keyspace whose data were replaced refuses the stamps of earlier calls. */
  EARLIER_STAMPS(19),
  /** The host of a node has an underscore. Older nodes cannot reach it. */
  UNDERSCORES(19),
  /** A hold has the marker of a saga step. Older nodes cannot apply it. */
  SAGAS_ACROSS_PARTITIONS(19),
  /**
   * Pauses, version pins, compatible versions, events, erasures, named activities and derived
   * nonces.
   */
  ENTITY_CONTROLS(19),
  /** Older nodes would move the copies and leaders of an even keyspace elsewhere. */
  EVEN_PLACEMENT(19),
  /** The archiver reads crossings, images and entries from any copy. */
  ARCHIVE(19),
  /** A restore or a recovery of streams skips positions, and a restore remembers splits. */
  SKIPPED_POSITIONS(19),
  /** The heartbeat of a node lists its replicas. No stored data depends on it. */
  LISTED_REPLICAS(19),
  /** A write deletes only a few of the idempotency keys that have expired. */
  GRADUAL_EXPIRY(20),
  /** In a point of the archive, the children of a split build on the files of their parents. */
  ARCHIVED_SPLITS(20),
  /** The idempotency keys that callers choose have a share of their own in each partition. */
  KEYS_OF_CALLERS(20),
  /** A saga stores what it could not undo. */
  SAGA_WARNINGS(20),
  /** A request notes which life of its entity has made it. */
  ENTITY_LIVES(20),
  /** A partition records the versions of a type that had a migration. */
  RECORDED_MIGRATIONS(20),
  /**
   * A consumer of streams remembers what it follows. An older node would not forget that at a
   * reset.
   */
  FOLLOWED_STREAMS(20),
  /** An event of an entity names the oldest version with which its code is compatible. */
  COMPATIBLE_EVENTS(20),
  /** The receipt of a command has a digest that its retries by other versions share. */
  SHARED_DIGESTS(20),
  /** The entries of a sorted index are in the order of their values. */
  SORTED_INDEXES(20),
  /** All that release 1.1.0 stores and sends. */
  OLDEST(20);

  private final int level;

  Format(int level) {
    this.level = level;
  }

  public int level() {
    return level;
  }
}
