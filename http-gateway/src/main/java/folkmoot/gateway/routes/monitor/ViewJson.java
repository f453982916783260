package folkmoot.gateway.routes.monitor;

import folkmoot.gateway.json.RecordJson;
import folkmoot.gateway.routes.common.Clearance;
import folkmoot.protocol.access.AccessGrant;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.access.Bearer;
import folkmoot.protocol.monitor.ClusterView;
import java.util.List;
import org.apache.pekko.util.ByteString;

/** Holds a view that is written once for many viewers, and adds the rights of each. */
record ViewJson(ByteString json) {
  /** Leaves out the hash of the token. */
  private record Grant(AccessRole role, List<String> keyspaces) {}

  static ViewJson of(ClusterView view) {
    return new ViewJson(ByteString.fromArrayUnsafe(RecordJson.of(view)));
  }

  ByteString withGrantsOf(Clearance clearance) {
    List<Grant> grants =
        clearance.isUnrestricted()
            ? List.of(new Grant(AccessRole.ADMIN, List.of(AccessGrant.ALL)))
            : clearance.bearer().map(Bearer::grants).orElse(List.of()).stream()
                .map(grant -> new Grant(grant.role(), grant.keyspaces()))
                .toList();
    return json.dropRight(1)
        .concat(ByteString.fromString(",\"grants\":"))
        .concat(ByteString.fromArrayUnsafe(RecordJson.of(grants)))
        .concat(ByteString.fromString("}"));
  }
}
