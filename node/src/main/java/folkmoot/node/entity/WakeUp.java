package folkmoot.node.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.entity.EntityKeys;

/**
 * Tells one scheduler of a partition that its work has changed. The scheduler may be at another
 * node. A wake-up that is lost only delays or repeats work, since each scheduler is also polled.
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

  /**
   * Carries a wake-up to another node. Released nodes read and write these bytes, so the first text
   * must go on telling the three kinds apart.
   *
   * <table>
   * <caption>Fields on the wire</caption>
   * <tr><th>kind<th>text<th>number<th>text<th>flag
   * <tr><td>{@link CommandDue}<td>the queue<td>the time<td>the type<td>{@code isGuess}
   * <tr><td>{@link NameFreed}<td>{@code freed/} and the queue<td>the tag<td>the type<td>{@code isGuess}
   * <tr><td>{@link HostAtWork}<td>empty<td>(absent)<td>the type<td>(absent)
   * </table>
   *
   * @param isGuess true if the sender does not know the host, so the receiver must pass it on
   */
  record Envelope(WakeUp wakeUp, boolean isGuess) {
    /** No queue has this name. */
    private static final String AT_WORK = "";

    /** No name of a queue begins with this. */
    private static final String FREED = "freed/";

    byte[] encode() {
      ByteWriter to = new ByteWriter();
      switch (wakeUp) {
        case CommandDue due ->
            to.text(due.queue()).number(due.dueMillis()).text(due.type()).flag(isGuess);
        case NameFreed freed ->
            to.text(FREED + freed.queue()).number(freed.tag()).text(freed.type()).flag(isGuess);
        case HostAtWork _ -> to.text(AT_WORK).text(wakeUp.type());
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
      boolean isFreed = first.equals(FREED + EntityKeys.calls(type));
      WakeUp wakeUp = isFreed ? new NameFreed(type, number) : new CommandDue(type, first, number);
      return new Envelope(wakeUp, from.flag());
    }
  }
}
