package folkmoot.protocol;

import java.util.Optional;

/**
 * A version of Folkmoot, and what it understands.
 *
 * <p>The level rises with each message, field, strategy or format that an older node cannot read.
 * Such a novelty is used only when all nodes of a cluster have said its level: until then each node
 * may go back to its former release.
 *
 * @param name of the build, for people
 * @param level of messages and formats; higher ones include all lower ones
 */
public record Release(String name, int level) {
  /** The level of the first release, whose nodes do not say their level. */
  public static final int FIRST_LEVEL = 1;

  /** The level of this version. {@link Format} lists what each level adds. */
  public static final int LEVEL = 20;

  /** This version. Classes that are in no jar have no name of a build. */
  public static final Release CURRENT =
      new Release(
          Optional.ofNullable(Release.class.getPackage().getImplementationVersion())
              .orElse("unreleased"),
          LEVEL);
}
