package folkmoot.gateway.outgoing;

import java.net.InetAddress;
import java.util.Optional;

/**
 * Decides which addresses may be called, whatever the name of a participant resolves to. Private
 * and loopback addresses are allowed, since participants usually have them.
 */
final class AddressRule {
  private AddressRule() {}

  static Optional<String> objection(InetAddress address) {
    if (address.isLinkLocalAddress()) return Optional.of("a link-local address is never called");
    if (address.isAnyLocalAddress()) return Optional.of("an unspecified address is never called");
    if (address.isMulticastAddress()) return Optional.of("a multicast address is never called");
    return Optional.empty();
  }
}
