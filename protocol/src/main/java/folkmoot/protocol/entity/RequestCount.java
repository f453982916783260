package folkmoot.protocol.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.Transaction.Step;

/**
 * Counts the commands of one entity that had a key of their caller, and have made a request. A
 * restore sets it back, so a lost command gets its first nonces again. A later use of the same key
 * meets a higher count, and gets new ones. Of a workflow it counts the starts.
 *
 * @param version of its key; 0 if there is none
 */
public record RequestCount(EntityId entity, long count, long version) {
  RequestCount next() {
    return new RequestCount(entity, count + 1, version);
  }

  Comparison isUnchanged() {
    return Comparison.ofVersion(IdKeys.requests(entity), Comparison.Relation.EQ, version);
  }

  /** Returns the step that stores it. It does not expire while its entity has a record. */
  Step.Put write() {
    return new Step.Put(IdKeys.requests(entity), Counters.encode(count));
  }
}
