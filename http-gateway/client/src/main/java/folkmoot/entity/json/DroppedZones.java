package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warns once for each field whose {@code LocalDateTime} drops the Z of a time in UTC. */
final class DroppedZones extends DelegatingDeserializer {
  private static final long serialVersionUID = 1;

  /** Only classes give these names, so requests cannot make it grow. */
  private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

  private final String field;

  DroppedZones(JsonDeserializer<?> plain, String field) {
    super(plain);
    this.field = field;
  }

  @Override
  protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
    return new DroppedZones(plain, field);
  }

  @Override
  public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty of)
      throws JsonMappingException {
    JsonDeserializer<?> unnamed = super.createContextual(context, of);
    if (of == null || of.getMember() == null) return unnamed;
    String name = of.getMember().getDeclaringClass().getName() + "." + of.getName();
    return new DroppedZones(unnamed.getDelegatee(), name);
  }

  @Override
  public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    boolean hasZone = parser.getValueAsString("").strip().endsWith("Z");
    Object time = super.deserialize(parser, context);
    if (hasZone && WARNED.add(field))
      SharedMappers.log.accept(
          "The LocalDateTime in " + field + " drops the Z of a time in UTC: use an Instant");
    return time;
  }
}
