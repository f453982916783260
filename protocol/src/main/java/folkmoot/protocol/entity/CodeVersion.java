package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;

/**
 * Names the code of a type that has written a record, a message or a list of indexes.
 *
 * @param compatibleWith the lowest version that may use what was written
 */
public record CodeVersion(int number, int compatibleWith) {
  public static CodeVersion of(int number) {
    return new CodeVersion(number, number);
  }

  /** Tells whether it admits older code. */
  public boolean admitsOlder() {
    return compatibleWith < number;
  }

  /** The upper 32 bits count the older versions, so a plain version keeps its released bytes. */
  long encode() {
    return (long) (number - compatibleWith) << Integer.SIZE | number;
  }

  static CodeVersion read(ByteReader from) {
    long both = from.number();
    int number = (int) both;
    long older = both >>> Integer.SIZE;
    if (older > number) throw new IllegalArgumentException("an impossible version of code");
    return new CodeVersion(number, number - (int) older);
  }
}
