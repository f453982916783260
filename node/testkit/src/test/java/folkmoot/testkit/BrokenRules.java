package folkmoot.testkit;

import folkmoot.protocol.entity.EntityRules;

/** Lets the tests of other packages give a cluster the rules of a mutant. */
public final class BrokenRules {
  private BrokenRules() {}

  public static EntityCluster start(EntityCluster.Builder builder, EntityRules rules) {
    builder.rules = rules;
    return builder.start();
  }
}
