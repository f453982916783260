package folkmoot.node.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;

/**
 * Tells a node that the work in a partition has changed. A wake-up that is lost only delays or
 * repeats work, since each scheduler is also polled, and an {@link Overfull} comes again.
 */
sealed interface WakeUp {
  /** Returns the type of the entities whose scheduler it is for. */
  String type();

  /** Returns the {@linkplain DueQueue#nameFor name of the queue} that this scheduler reads. */
  String queue();

  /** A queue has a new command, which is due at this time; 0 means at once. */
  record CommandDue(String type, String queue, long dueMillis) implements WakeUp {}

  /** An activity with this {@linkplain CallQueue#tagOf tag} was answered or cancelled. */
  record NameFreed(String type, long tag) implements WakeUp {
    @Override
    public String queue() {
      return EntityKeys.calls(type);
    }
  }

  /** The host makes attempts at the calls of this type, so no other node needs to step in. */
  record HostAtWork(String type) implements WakeUp {
    @Override
    public String queue() {
      return EntityKeys.calls(type);
    }
  }

  /** An entity has too many parked commands, or no longer has. It is for hosts, not schedulers. */
  record Overfull(EntityId entity, boolean isOverfull) implements WakeUp {
    @Override
    public String type() {
      return entity.type();
    }

    @Override
    public String queue() {
      return EntityKeys.PARKED;
    }
  }

  /**
   * Carries a wake-up to another node. Released nodes read and write these bytes, so the first text
   * must go on telling the kinds apart. Release 1.1.0 takes an {@link Overfull} for a {@link
   * CommandDue} of a queue that it does not have, and ignores it.
   *
   * <table>
   * <caption>Fields on the wire</caption>
   * <tr><th>kind<th>text<th>number<th>text<th>flag
   * <tr><td>{@link CommandDue}<td>the queue<td>the time<td>the type<td>{@code isGuess}
   * <tr><td>{@link NameFreed}<td>{@code freed/} and the queue<td>the tag<td>the type<td>{@code isGuess}
   * <tr><td>{@link HostAtWork}<td>empty<td>(absent)<td>the type<td>(absent)
   * <tr><td>{@link Overfull}<td>{@code parked/} and the id<td>1 or 0<td>the type<td>false
   * </table>
   *
   * @param isGuess true if the sender does not know the host, so the receiver must pass it on
   */
  record Envelope(WakeUp wakeUp, boolean isGuess) {
    /** No queue has this name. */
    private static final String AT_WORK = "";

    /** No name of a queue begins with this. */
    private static final String FREED = "freed/";

    /** No name of a queue begins with this, either. */
    private static final String OVERFULL = "parked/";

    byte[] encode() {
      ByteWriter to = new ByteWriter();
      switch (wakeUp) {
        case CommandDue due ->
            to.text(due.queue()).number(due.dueMillis()).text(due.type()).flag(isGuess);
        case NameFreed freed ->
            to.text(FREED + freed.queue()).number(freed.tag()).text(freed.type()).flag(isGuess);
        case HostAtWork _ -> to.text(AT_WORK).text(wakeUp.type());
        case Overfull(EntityId entity, boolean isOverfull) ->
            to.text(OVERFULL + entity.id())
                .number(isOverfull ? 1 : 0)
                .text(entity.type())
                .flag(isGuess);
      }
      return to.toBytes();
    }

    /**
     * Reads what {@link #encode} has written.
     *
     * @throws IllegalArgumentException if the bytes are anything else
     */
    static Envelope decode(byte[] bytes) {
      return ByteReader.readAll(bytes, Envelope::read);
    }

    private static Envelope read(ByteReader from) {
      String first = from.text();
      if (first.equals(AT_WORK)) return new Envelope(new HostAtWork(from.text()), false);
      long number = from.number();
      String type = from.text();
      if (first.startsWith(OVERFULL)) {
        EntityId entity = new EntityId(type, first.substring(OVERFULL.length()));
        return new Envelope(new Overfull(entity, number != 0), from.flag());
      }
      boolean isFreed = first.equals(FREED + EntityKeys.calls(type));
      WakeUp wakeUp = isFreed ? new NameFreed(type, number) : new CommandDue(type, first, number);
      return new Envelope(wakeUp, from.flag());
    }
  }
}
