package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;

/**
 * Refuses trailing tokens only at the end of a whole text. Jackson would also look for them when a
 * deserializer reads its part through {@code parser.getCodec()}.
 */
final class WholeTextMapper extends JsonMapper {
  private static final long serialVersionUID = 1;

  WholeTextMapper() {}

  private WholeTextMapper(JsonMapper original) {
    super(original);
  }

  @Override
  public JsonMapper copy() {
    return new WholeTextMapper(this);
  }

  /** Only the methods that are given a parser call this. */
  @Override
  protected Object _readValue(DeserializationConfig config, JsonParser parser, JavaType type)
      throws IOException {
    return super._readValue(
        config.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS), parser, type);
  }
}
