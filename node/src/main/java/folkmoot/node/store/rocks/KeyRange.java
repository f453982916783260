package folkmoot.node.store.rocks;

import folkmoot.node.store.RecordLayout;

/** The keys from {@code lower} up to, but without, {@code upper}, in one of the two directions. */
@SuppressWarnings("ArrayRecordComponent") // Ranges are never compared.
record KeyRange(byte[] lower, byte[] upper, boolean descends) {
  static final KeyRange ALL = new KeyRange(new byte[0], RecordLayout.afterAll(), false);
}
