package folkmoot.entity.json;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.NullValueProvider;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.AccessPattern;

/**
 * Reads null as {@code None}, which is written so. Jackson's module for Scala takes the default of
 * the parameter, as for a missing field. This module must come before that one, since the last to
 * be added runs first.
 */
final class ScalaDefaults extends SimpleModule {
  private static final long serialVersionUID = 1;

  private record OfOption(JavaType type, NullValueProvider defaults) implements NullValueProvider {
    @Override
    public Object getNullValue(DeserializationContext context) throws JsonMappingException {
      return context.findNonContextualValueDeserializer(type).getNullValue(context);
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) throws JsonMappingException {
      return defaults.getAbsentValue(context);
    }

    @Override
    public AccessPattern getNullAccessPattern() {
      return AccessPattern.DYNAMIC;
    }
  }

  @Override
  public void setupModule(SetupContext context) {
    context.addValueInstantiators(ScalaDefaults::withNones);
  }

  private static ValueInstantiator withNones(
      DeserializationConfig config, BeanDescription bean, ValueInstantiator usual) {
    if (!usual.getClass().getSimpleName().equals("ScalaValueInstantiator")) return usual;
    // Jackson itself replaces the parameters in this array.
    SettableBeanProperty[] parameters = usual.getFromObjectArguments(config);
    for (int index = 0; index < parameters.length; index++) {
      SettableBeanProperty parameter = parameters[index];
      NullValueProvider defaults = parameter.getNullValueProvider();
      if (parameter.getType().isReferenceType() && !(defaults instanceof JsonDeserializer))
        parameters[index] = parameter.withNullProvider(new OfOption(parameter.getType(), defaults));
    }
    return usual;
  }
}
