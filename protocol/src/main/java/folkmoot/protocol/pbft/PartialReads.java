package folkmoot.protocol.pbft;

import folkmoot.protocol.pbft.PbftMessage.Request;

/**
 * Keeps the reply to many reads small, although their client does not know the size of the values.
 * If a request begins with the {@link #MARK}, members answer its first read, and further ones up to
 * {@link #BYTES}. The others are {@link OperationResult.Unread}, and the client asks for them
 * again.
 *
 * <p>This needs no new format. An older member takes the mark for a read and answers everything. Of
 * 2f + 1 correct members, f + 1 then still give the same reply.
 */
public final class PartialReads {
  /** No user can read the empty key. */
  public static final ClientOperation MARK = new ClientOperation.Read("");

  public static final int BYTES = 128 << 10;

  private PartialReads() {}

  public static boolean areAllowedBy(Request request) {
    return !request.operations().isEmpty() && request.operations().get(0).equals(MARK);
  }
}
