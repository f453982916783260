package folkmoot.embedded;

/**
 * Knows the oldest libraries with which a node is known to run. An application may pin older ones.
 */
final class Libraries {
  /** Pekko limits the tokens of a document, which Jackson can do since 2.18. */
  static final int LEAST_JACKSON_MINOR = 18;

  private Libraries() {}

  static IllegalStateException cannotRun(Throwable cause) {
    String advice =
        cause instanceof LinkageError
            ? "; a library may be missing or too old: a node runs with Micrometer 1.13 and"
                + " rocksdbjni 9.7, and with later ones"
            : "";
    return new IllegalStateException("the node cannot run here: " + cause + advice, cause);
  }
}
