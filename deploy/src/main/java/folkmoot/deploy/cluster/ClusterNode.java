package folkmoot.deploy.cluster;

import java.nio.file.Path;

/**
 * Describes one node, running or not. A node of a cluster elsewhere has only an id and an endpoint.
 *
 * @param id {@code node-1} and so on
 * @param remotePort of Pekko remoting
 * @param data its own folder
 */
public record ClusterNode(
    String id, Endpoint endpoint, int remotePort, Path data, String region, String datacenter) {

  /** Describes a node with plain HTTP on a port of this machine. */
  public ClusterNode(
      String id, int port, int remotePort, Path data, String region, String datacenter) {
    this(id, Endpoint.local(port), remotePort, data, region, datacenter);
  }

  /** Returns a node whose process and folder are not known. */
  public static ClusterNode remote(String id, Endpoint endpoint) {
    return new ClusterNode(id, endpoint, 0, Path.of(""), "", "");
  }

  /** Tells whether it is known only by its URL, where a proxy may answer. */
  public boolean isRemote() {
    return remotePort == 0;
  }

  public ClusterNode at(Endpoint other) {
    return new ClusterNode(id, other, remotePort, data, region, datacenter);
  }

  public int port() {
    return endpoint.port();
  }

  public String url() {
    return endpoint.url();
  }

  public Path log() {
    return data.resolve("node.log");
  }

  public Path pidFile() {
    return data.resolve("node.pid");
  }
}
