package folkmoot.protocol.entity;

/** Names an entity of a keyspace. */
public record EntityId(String type, String id) {
  /** Returns the text that chooses its partition. */
  @Override
  public String toString() {
    return type + "|" + id;
  }
}
