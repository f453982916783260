package folkmoot.protocol.entity;

import folkmoot.protocol.TextRule;

/** Holds the limits above which a command fails. */
public final class EntityLimits {
  public static final int ID_BYTES = 128;
  public static final int STATE_BYTES = 128 << 10;

  /** Of a command, a reply or a message. */
  public static final int MESSAGE_BYTES = 32 << 10;

  public static final int TIMERS = 16;

  /** An entity with so many parked timers sets no further one. Each takes a place in its record. */
  public static final int PARKED_TIMERS = 128;

  public static final int NAMED_ACTIVITIES = 16;

  /** Events that one command emits. */
  public static final int EVENTS = 64;

  /** Consumers of the events of one type. */
  public static final int CONSUMERS = 64;

  /** Asks with a deadline that one entity awaits. Each takes a place in its record. */
  public static final int OPEN_ASKS = 256;

  public static final int INDEX_VALUE_BYTES = 128;

  /** Messages and calls of one command. */
  public static final int MESSAGES = 64;

  /** A request of a PBFT group has at most 256 KiB. */
  public static final int TURN_BYTES = 240 << 10;

  /** Of one entity in a turn of its own, and of one bundle. */
  public static final int TURN_COMMANDS = 64;

  /** Of all bundles in a joint turn. */
  public static final int JOINT_TURN_COMMANDS = 256;

  /** Events that one transaction appends. */
  public static final int APPENDS = 256;

  public static final long LEAST_REMEMBER_MILLIS = 60_000;
  public static final long USUAL_REMEMBER_MILLIS = 600_000;
  public static final long MOST_REMEMBER_MILLIS = 86_400_000;

  private EntityLimits() {}

  /** Tells whether a text can be an id or the name of a timer. */
  public static boolean isName(String text) {
    return TextRule.faultOfLine(text, ID_BYTES).isEmpty();
  }
}
