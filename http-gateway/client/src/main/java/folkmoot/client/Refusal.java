package folkmoot.client;

import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.Response;

/** Holds an answer with an error, as the rule for retries and as the user see it. */
record Refusal(Response response, AttemptResult result, FolkmootException error) {
  static Refusal of(Response response) {
    Fields body = Fields.orNone(response.body());
    AttemptResult result = AttemptResult.read(response.status(), body::text, body::number);
    return new Refusal(response, result, FolkmootException.of(response));
  }

  /** Returns the failure of a call that ends with this answer. */
  FolkmootException finalError() {
    return result.refusesStamp() ? FolkmootException.forgotten() : error;
  }
}
