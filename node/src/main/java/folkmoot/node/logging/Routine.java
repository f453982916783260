package folkmoot.node.logging;

import com.typesafe.config.Config;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Lists the kinds of lines that tell of a node in good order. A server logs all of them at INFO. An
 * embedded node and the test kit share the log of an application, so they lower some to DEBUG.
 */
public enum Routine {
  /** A step of a start or of an election. */
  STEP,
  /** A group has another leader than before. */
  NEW_LEADER;

  /** Names the list of the kinds that are lowered, in the configuration of an actor system. */
  public static final String QUIET = "folkmoot-quiet-lines";

  public boolean isQuiet(Config config) {
    return config.hasPath(QUIET) && config.getStringList(QUIET).contains(name());
  }

  public void log(ActorContext<?> context, String format, Object... arguments) {
    if (isQuiet(context.getSystem().settings().config())) context.getLog().debug(format, arguments);
    else context.getLog().info(format, arguments);
  }
}
