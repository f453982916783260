package folkmoot.gateway;

import folkmoot.protocol.DiskUse;
import folkmoot.protocol.Internal;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Where nodes stand, as far as this one has heard; asked by any thread. */
public interface PeerLocations {
  /** Of a node that knows of none. */
  PeerLocations UNKNOWN =
      new PeerLocations() {
        @Override
        public SortedSet<String> in(String region) {
          return new TreeSet<>();
        }

        @Override
        public Optional<String> regionOf(String nodeId) {
          return Optional.empty();
        }
      };

  /** The nodes of a region that were heard of lately, this one among them if it stands there. */
  SortedSet<String> in(String region);

  /** The region of a node, once it was heard of. */
  Optional<String> regionOf(String nodeId);

  /** Returns the {@code region/datacenter} of a node, or an empty text until it is heard of. */
  @Internal
  default String placeOf(String nodeId) {
    return "";
  }

  /** Returns what a node has last said of its disk. */
  @Internal
  default DiskUse diskOf(String nodeId) {
    return DiskUse.UNKNOWN;
  }
}
