package folkmoot.workflow.run;

import java.util.Optional;

/** Has what a run needs beyond the context of a plain entity. The context of each host has both. */
public interface RunHost {
  /**
   * A host rejects a step for this reason if it cannot store the result. The step has had its
   * effect, so its run is stuck, and its worker is not called again and again.
   */
  String UNUSABLE_RESULT = "folkmoot:unusable_result";

  /** Has what a replay needs to know of the place where it runs. */
  interface Site {
    /** Returns by how much the true time may be later than the time of the host. */
    long doubtMillis();

    boolean hasWorker(String activity);

    /** Says what is wrong with an id, if anything. */
    Optional<String> faultOfId(String id);
  }

  Site site();

  /**
   * Returns a text that follows from the keyspace, and from the message that starts a run or else
   * from the number of the earlier starts of this id.
   */
  String origin();

  /** Returns the name of the class of the reply that the command carries, or empty text. */
  String classOfAnswer();

  /** Says why an earlier attempt at this command was given up, if it was. */
  Optional<String> earlierFailure();

  void request(Request request);

  /** Stores the state under the version that it has, so that the older code can go on with it. */
  void keepVersion();

  /** Raises the alert for dropped work. The reason has no id and no value. */
  void noteDropped(String reason);
}
