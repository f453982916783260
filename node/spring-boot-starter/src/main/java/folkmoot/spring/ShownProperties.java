package folkmoot.spring;

import com.fasterxml.jackson.annotation.JsonValue;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.transport.Urls;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives the endpoint {@code configprops} the properties in effect. Spring binds nothing to it,
 * since the endpoint would then show secrets among its inputs.
 */
final class ShownProperties {
  private static final String HIDDEN = "******";

  private final FolkmootProperties properties;

  ShownProperties(FolkmootProperties properties) {
    this.properties = properties;
  }

  @JsonValue
  Map<String, Object> values() {
    Map<String, Object> flat = new TreeMap<>();
    if (!properties.isRemote())
      FolkmootProperties.defaults().forEach((key, value) -> flat.put(key, value.unwrapped()));
    Config given = properties.node().getConfig("folkmoot");
    given.entrySet().forEach(each -> flat.put(each.getKey(), each.getValue().unwrapped()));
    FolkmootProperties.OWN.forEach(
        (key, usual) -> flat.put(key, properties.text(key).orElse(usual)));
    flat.replaceAll(this::withoutSecret);
    Map<String, Object> all = new TreeMap<>(ConfigFactory.parseMap(flat).root().unwrapped());
    all.put("keyspaces", properties.keyspaces());
    return all;
  }

  /** Nobody knows which settings of a plug-in are secret. */
  private Object withoutSecret(String key, Object value) {
    if (FolkmootProperties.LISTS.contains(key)) {
      List<String> addresses = properties.list(key);
      return addresses.stream().map(Urls::withoutSecret).toList();
    }
    if (key.equals("archive.target")) return Urls.withoutSecret(value.toString());
    boolean isSecret =
        key.matches("token|engines\\..*")
            || (key.startsWith("participants.")
                && !key.matches("participants\\.[^.]+\\.(timeout|max-in-flight)"));
    return isSecret && !value.equals("") ? HIDDEN : value;
  }
}
