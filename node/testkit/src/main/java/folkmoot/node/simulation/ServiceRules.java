package folkmoot.node.simulation;

import folkmoot.client.transport.RetryRule;
import folkmoot.gateway.client.BundleRule;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.QueueRule;
import folkmoot.protocol.stream.StreamRule;
import folkmoot.protocol.stream.SubscriptionRule;

/** Holds the rules that the workloads bring along, so that a test can replace one. */
public record ServiceRules(
    BundleRule bundles,
    EntityRules entities,
    LockRule locks,
    StreamRule streams,
    SubscriptionRule subscriptions,
    QueueRule queues,
    RetryRule retries) {
  public static final ServiceRules STANDARD =
      new ServiceRules(
          BundleRule.STANDARD,
          EntityRules.STANDARD,
          LockRule.STANDARD,
          StreamRule.STANDARD,
          SubscriptionRule.STANDARD,
          QueueRule.STANDARD,
          RetryRule.STANDARD);
}
