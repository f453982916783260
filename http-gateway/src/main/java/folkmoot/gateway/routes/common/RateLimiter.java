package folkmoot.gateway.routes.common;

import folkmoot.gateway.GatewaySettings;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;

/**
 * How often each client may ask: a token bucket for each, so that one who asks all the time leaves
 * room for the others. The table is bounded: of too many clients the one that asked longest ago is
 * forgotten, and begins anew. Safe to use from any thread.
 */
public final class RateLimiter {
  /** The name of this limit. */
  public static final String LIMIT = "client_rate";

  /** Characters of a client's name that count, so that the table stays small. */
  private static final int NAME_LENGTH = 128;

  private static final double NANOS = 1e9;

  private final double perSecond;
  private final double burst;
  private final Map<String, Bucket> buckets;

  private static final class Bucket {
    private double tokens;
    private long filledNanos;
  }

  public RateLimiter(GatewaySettings.Rate rate) {
    this.perSecond = rate.perSecond();
    this.burst = rate.burst();
    this.buckets =
        new LinkedHashMap<>(16, 0.75f, true) {
          private static final long serialVersionUID = 1;

          @Override
          protected boolean removeEldestEntry(Map.Entry<String, Bucket> eldest) {
            return size() > rate.maxClients();
          }
        };
  }

  /** The name that a request gives its client, else the address that it comes from. */
  public static String client(HttpRequest request) {
    Optional<String> name =
        request.getHeader("X-Client-Id").map(HttpHeader::value).filter(id -> !id.isEmpty());
    if (name.isPresent())
      return "id " + name.get().substring(0, Math.min(NAME_LENGTH, name.get().length()));
    return request
        .getAttribute(AttributeKeys.remoteAddress)
        .flatMap(RemoteAddress::getAddress)
        .map(InetAddress::getHostAddress)
        .orElse("");
  }

  /**
   * Takes a token of a client.
   *
   * @param nowNanos monotonic
   * @return if there is none, in how many milliseconds there is one
   */
  public synchronized OptionalLong take(String client, long nowNanos) {
    Bucket bucket = buckets.computeIfAbsent(client, unheard -> full(nowNanos));
    double grown = (nowNanos - bucket.filledNanos) / NANOS * perSecond;
    bucket.tokens = Math.min(burst, bucket.tokens + Math.max(0, grown));
    bucket.filledNanos = nowNanos;
    if (bucket.tokens >= 1) {
      bucket.tokens--;
      return OptionalLong.empty();
    }
    return OptionalLong.of((long) Math.ceil((1 - bucket.tokens) / perSecond * 1000));
  }

  private Bucket full(long nowNanos) {
    Bucket bucket = new Bucket();
    bucket.tokens = burst;
    bucket.filledNanos = nowNanos;
    return bucket;
  }
}
