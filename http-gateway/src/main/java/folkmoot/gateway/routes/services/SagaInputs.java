package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.protocol.TextRule;
import folkmoot.protocol.data.JsonPointer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the inputs of a call, and refuses those that could never have a value.
 *
 * @param earlier the names of the earlier steps that keep their results
 * @param own the name of its own step, if this is a compensation that may use its result
 */
record SagaInputs(List<String> earlier, Optional<String> own) {
  private static final int MAX_INPUTS = 32;
  private static final TextRule NAME = new TextRule("[A-Za-z_]", "[A-Za-z0-9_-]", 64);

  SortedMap<String, String> read(JsonFields call) throws BadRequest {
    SortedMap<String, String> inputs = new TreeMap<>();
    if (!call.has("inputs")) return inputs;
    Set<String> names = fieldsOf(call, "inputs");
    if (names.size() > MAX_INPUTS)
      throw call.wrong("inputs", "must have at most " + MAX_INPUTS + " names");
    for (String name : names) requireName(call, name);
    if (call.has("body"))
      for (String field : fieldsOf(call, "body"))
        if (names.contains(field))
          throw call.wrong(
              "body", "must have no field with the name of an input, but has " + field);
    JsonFields pointers = call.object("inputs", names.toArray(String[]::new));
    for (String name : names) {
      String text = pointers.string(name);
      String step =
          JsonPointer.parse(text)
              .orElseThrow(() -> pointers.wrong(name, "must be a JSON Pointer such as /reserve/id"))
              .segments()
              .get(0);
      boolean isOwn = own.equals(Optional.of(step));
      if (!isOwn && !earlier.contains(step))
        throw pointers.wrong(
            name, "must begin with the name of an earlier step that has keepResult");
      if (isOwn && call.string("path").contains("{" + name + "}"))
        throw pointers.wrong(
            name, "cannot be in the path: the action of this step may never have answered");
      inputs.put(name, text);
    }
    return inputs;
  }

  private static void requireName(JsonFields call, String name) throws BadRequest {
    Optional<String> fault = NAME.fault(name);
    if (fault.isPresent())
      throw call.wrong(
          "inputs",
          "must have names of 1 to 64 ASCII letters, digits, _ and -, which begin with a letter or _, but "
              + BadRequest.quoted(name)
              + " "
              + fault.get());
  }

  private static Set<String> fieldsOf(JsonFields call, String name) throws BadRequest {
    try {
      return JsonParts.fields(call.raw(name)).keySet();
    } catch (IllegalArgumentException noObject) {
      throw call.wrong(name, "must be an object in a call with inputs");
    }
  }
}
