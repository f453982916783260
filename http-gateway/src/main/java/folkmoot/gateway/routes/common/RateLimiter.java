package folkmoot.gateway.routes.common;

import folkmoot.gateway.GatewaySettings;
import folkmoot.protocol.access.Bearer;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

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

  /** Returns the name of the token, else the name that the client gives, else its address. */
  public static String client(RequestInfo request) {
    Optional<Bearer> bearer = request.clearance().bearer();
    if (bearer.isPresent()) return bearer.get().name();
    Optional<String> name = request.headers().apply("x-client-id").filter(id -> !id.isEmpty());
    if (name.isPresent())
      return "id " + name.get().substring(0, Math.min(NAME_LENGTH, name.get().length()));
    return request.address().map(InetAddress::getHostAddress).orElse("");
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

  /** Takes more tokens for a request that has got one. The client waits until they are repaid. */
  public synchronized void charge(String client, int tokens, long nowNanos) {
    buckets.computeIfAbsent(client, unheard -> full(nowNanos)).tokens -= tokens;
  }

  private Bucket full(long nowNanos) {
    Bucket bucket = new Bucket();
    bucket.tokens = burst;
    bucket.filledNanos = nowNanos;
    return bucket;
  }
}
