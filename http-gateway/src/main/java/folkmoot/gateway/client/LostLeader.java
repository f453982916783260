package folkmoot.gateway.client;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;

/** Tells from the answer to a weak read that its copy has been without a leader for over 3 s. */
public final class LostLeader {
  private static final long MOST_MILLIS = 3000;

  private LostLeader() {}

  /** The staleness alone does not tell, since that of a group at rest grows, too. */
  public static boolean shows(ClientReply.Served served, ClientReply.Given given) {
    return given.level() != ReadLevel.STRONG
        && served.role() != Role.PEER
        && served.role() != Role.LEADER
        && served.leaderId().isEmpty()
        && mayBeOld(given);
  }

  /** Tells whether the replica cannot prove that it was up to date within the last 3 s. */
  public static boolean mayBeOld(ClientReply.Given given) {
    return given.stalenessMillis().orElse(Long.MAX_VALUE) > MOST_MILLIS;
  }
}
