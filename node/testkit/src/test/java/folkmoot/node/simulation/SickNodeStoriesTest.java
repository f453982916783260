package folkmoot.node.simulation;

import folkmoot.node.NodeRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A sick node leaves the leadership to the others, and healthy nodes are left alone. */
@Tag("slow")
@Tag("long")
class SickNodeStoriesTest {
  private static final long SEED = Long.getLong("folkmoot.seed", 1);

  @ParameterizedTest
  @EnumSource
  void theStoryEndsWell(SickNodeStory story) {
    story.play(SEED, NodeRules.STANDARD);
  }
}
