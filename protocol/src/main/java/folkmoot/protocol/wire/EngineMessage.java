package folkmoot.protocol.wire;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * Carries a message of an engine to the same engine at another node. Only the engine reads the
 * body, so it also looks after the versions of its format.
 *
 * @param engine the name of the engine
 * @param group the id of the group that the message is about
 * @param body nobody changes it after it was sent
 */
public record EngineMessage(String engine, String group, byte[] body) implements WireMessage {
  @Override
  @JsonIgnore
  public String channel() {
    return channelOf(engine);
  }

  /** Returns the channel on which an engine gets its messages. */
  public static String channelOf(String engine) {
    return "engine/" + engine;
  }

  @Override
  public String toString() {
    return engine + " " + group + ", " + body.length + " bytes";
  }
}
