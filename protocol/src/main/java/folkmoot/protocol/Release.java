package folkmoot.protocol;

import java.util.Optional;

/**
 * A version of Folkmoot, and what it understands.
 *
 * <p>The level rises with each release that stores or sends what the one before cannot read. That
 * is used only when all members allow it: until then each node may go back to its former release.
 *
 * @param name of the build, for people
 * @param level of messages and formats; higher ones include all lower ones
 */
public record Release(String name, int level) {

  /** The level of this version. {@link Format} lists what each level adds. */
  public static final int LEVEL = 21;

  /** This version. Classes that are in no jar have no name of a build. */
  public static final Release CURRENT =
      new Release(
          Optional.ofNullable(Release.class.getPackage().getImplementationVersion())
              .orElse("unreleased"),
          LEVEL);
}
