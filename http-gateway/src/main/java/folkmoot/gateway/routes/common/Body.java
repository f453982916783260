package folkmoot.gateway.routes.common;

import folkmoot.client.transport.Bundle;
import java.util.function.Consumer;

/** What came as the body of a request. */
public sealed interface Body {

  /** All of it, within the limit of reading. */
  record Whole(byte[] bytes) implements Body {}

  /** A bundle of the embedded client, which takes its results as they are. */
  record Calls(Bundle.Attempt attempt, Consumer<Bundle.Results> onResults) implements Body {}

  /** More than the node reads for this route. */
  record TooLarge(int limit) implements Body {}

  /** Not all of it within the time for it. */
  record TooSlow() implements Body {}

  /** Broken framing, or the connection broke off. */
  record Broken() implements Body {}

  /**
   * A body that the client sends only when it is asked to ({@code Expect: 100-continue}). A route
   * that needs it refuses the request for now, and is called again with the body.
   */
  final class Awaited implements Body {
    private final long announced;
    private boolean isNeeded;

    /**
     * @param announced its size; 0 if the client does not say it
     */
    public Awaited(long announced) {
      this.announced = announced;
    }

    /** True if a route cannot answer without it. */
    public boolean isNeeded() {
      return isNeeded;
    }

    @Override
    public byte[] bytes(int limit, String what) throws BadRequest {
      if (announced > limit) throw BadRequest.tooLarge(what, limit);
      isNeeded = true;
      throw BadRequest.bad("The body is needed", "body_needed");
    }
  }

  /**
   * The bytes of it.
   *
   * @param what whose limit it is, for the refusal
   */
  default byte[] bytes(int limit, String what) throws BadRequest {
    if (this instanceof Whole whole && whole.bytes().length <= limit) return whole.bytes();
    throw BadRequest.tooLarge(
        what, this instanceof TooLarge more ? Math.min(limit, more.limit()) : limit);
  }

  /** Refuses what did not arrive properly, whatever the route. */
  default void requireArrived() throws BadRequest {
    switch (this) {
      case TooSlow _ -> throw new BadRequest(408, "Request body too slow", "request_timeout");
      case Broken _ -> throw BadRequest.bad("Request body incomplete or malformed", "broken_body");
      case Whole _, Calls _, TooLarge _, Awaited _ -> {}
    }
  }
}
