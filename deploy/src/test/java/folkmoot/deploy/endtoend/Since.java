package folkmoot.deploy.endtoend;

/** Has the first format in which the {@link Recorder} can ask a release for something. */
final class Since {
  static final int PBFT = 2;
  static final int MEMBERSHIP = 5;
  static final int PLUG_INS = 6;
  static final int ENTITIES = 11;
  static final int ASKS = 13;
  static final int ACROSS_PARTITIONS = 17;
  static final int ACTIVITIES = 18;
  static final int STAGED_LOADS = 18;
  static final int EVENTS = 19;
  static final int SORTED_INDEXES = 20;

  private Since() {}
}
