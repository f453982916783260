package folkmoot.protocol.hold;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.token.SessionToken;
import java.util.List;

/** Names a hold to other partitions. */
public record HoldRef(String group, HoldId id) {
  /** Returns the token of one who has seen the entries of these holds. */
  public static SessionToken token(List<HoldRef> holds) {
    SessionToken token = SessionToken.EMPTY;
    for (HoldRef hold : holds) token = token.and(hold.group(), hold.id().point());
    return token;
  }

  public void write(ByteWriter into) {
    id.write(into.text(group));
  }

  public static HoldRef read(ByteReader from) {
    return new HoldRef(from.text(), HoldId.read(from));
  }
}
