package folkmoot.client;

/** Says what a reader of events does if some that it has not read are deleted. */
enum Gaps {
  IGNORED,
  LOGGED,
  REFUSED;

  /**
   * Notes that the events before {@code oldest} are gone.
   *
   * @param path of the stream or the subscription
   * @throws FolkmootException if the reader must not go on
   */
  void onGap(String path, long oldest) {
    String sentence = "Events or changes of " + path + " were deleted before they were read";
    if (this == LOGGED) Log.warnRarely(sentence + ": trim only behind the slowest reader");
    if (this == REFUSED)
      throw new FolkmootException(
          410,
          "compacted",
          sentence + ". The oldest is " + oldest,
          FolkmootException.Outcome.NOT_APPLIED,
          null);
  }
}
