package folkmoot.node.membership;

import folkmoot.protocol.catalog.NodeLocation;
import java.util.Optional;

/**
 * Describes another node, as far as this one knows it.
 *
 * @param id empty text if it is configured without one and was never heard
 * @param address {@code host:remotePort}; empty text if it is not known
 * @param url of its HTTP API; empty text if it is not known
 * @param location present once it has said Hello
 */
public record PeerEntry(String id, String address, String url, Optional<NodeLocation> location) {}
