package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.ServiceQuery;

/** Says which deleted events end a read with {@code compacted}. */
enum RefusedGaps {
  /** Each missing number does. The versions of a stream have no other gaps. */
  ANY,
  /** Only the trimmed events that the reader wants do. */
  TRIMS,
  NONE;

  /** Returns {@link #NONE} if the parameter {@code gaps} says so, and otherwise the given value. */
  static RefusedGaps of(ServiceQuery query, RefusedGaps otherwise) throws BadRequest {
    return switch (query.text("gaps").orElse("refuse")) {
      case "refuse" -> otherwise;
      case "skip" -> NONE;
      default ->
          throw BadRequest.bad("The parameter gaps must be refuse or skip", "invalid_parameter");
    };
  }

  static JsonWriter refusal(long oldest) {
    return Responses.error(
            "Events before "
                + oldest
                + " were deleted before they were read: go on from "
                + oldest
                + ", or allow that with gaps=skip (in Java, withGaps())",
            "compacted")
        .field("oldest", oldest);
  }
}
