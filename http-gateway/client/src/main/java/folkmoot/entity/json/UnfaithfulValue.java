package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonProcessingException;

/** A value would not come back from its JSON as it is. The message names the field. */
public final class UnfaithfulValue extends JsonProcessingException {
  private static final long serialVersionUID = 1;

  UnfaithfulValue(Class<?> type, Difference difference) {
    super(type.getSimpleName() + difference.path() + " " + difference.what());
  }
}
