package folkmoot.protocol.entity;

/** Names the refusals of hosts that the HTTP API tells apart. */
public final class EntityRefusals {
  public static final String UNKNOWN_TYPE = "entity_type_not_found";
  public static final String INVALID_COMMAND = "invalid_command";
  public static final String INVALID_STATE = "invalid_state";
  public static final String INTERNAL_COMMAND = "internal_command";
  public static final String BUSY = "entity_busy";

  /** Clients get it as {@link #BUSY}, with the text {@link #OVERFULL_TEXT}. */
  public static final String OVERFULL = "too_much_parked";

  public static final String OVERFULL_TEXT =
      "The entity, or one that the command sends to, has too many parked commands: retry or delete"
          + " them with moot entity parked";

  public static final String ERASED = "entity_erased";
  public static final String DELETED = "entity_deleted";

  private static final String NO_HOST = "No node can host the entity: ";

  private static final String DEPLOY = ". It runs when newer code hosts it";

  private EntityRefusals() {}

  public static String noHost(String cause) {
    return NO_HOST + cause;
  }

  /** Says that one entity or command must wait, while the others of its type can run. */
  public static String needsNewerCode(String cause) {
    return noHost(cause) + DEPLOY;
  }

  public static boolean isForNewerCode(String reason) {
    return reason.endsWith(DEPLOY);
  }

  public static String stuck(String type) {
    return noHost("the workers of " + type + " are stuck");
  }

  public static boolean isNoHost(String reason) {
    return reason.startsWith(NO_HOST);
  }
}
