package folkmoot.node.simulation;

import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.QueueRule;
import folkmoot.protocol.saga.SagaRules;
import folkmoot.protocol.stream.StreamRule;
import folkmoot.protocol.stream.SubscriptionRule;

/** Holds the rules of all services, so that a test can replace one. */
public record ServiceRules(
    SagaRules sagas,
    LockRule locks,
    StreamRule streams,
    SubscriptionRule subscriptions,
    QueueRule queues) {
  public static final ServiceRules STANDARD =
      new ServiceRules(
          SagaRules.STANDARD,
          LockRule.STANDARD,
          StreamRule.STANDARD,
          SubscriptionRule.STANDARD,
          QueueRule.STANDARD);
}
