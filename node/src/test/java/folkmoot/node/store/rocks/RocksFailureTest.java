package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.store.StoreFailedException;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** What a failure means does not depend on the language of the operating system. */
class RocksFailureTest {
  private static StoreFailedException of(Status.Code code, Status.SubCode subCode, String text) {
    return RocksFailure.of("what", new RocksDBException(text, new Status(code, subCode, text)));
  }

  @Test
  void aMissingFileIsDamage() {
    StoreFailedException failed =
        of(
            Status.Code.IOError,
            Status.SubCode.Undefined,
            "Datei oder Verzeichnis nicht gefunden: MANIFEST-000005");
    assertThat(failed.isForDamage()).isTrue();
    assertThat(failed.isForWantOfRoom()).isFalse();
  }

  @Test
  void aFullDiskIsWantOfRoom() {
    StoreFailedException failed =
        of(Status.Code.IOError, Status.SubCode.NoSpace, "Kein Speicherplatz mehr verfügbar");
    assertThat(failed.isForWantOfRoom()).isTrue();
    assertThat(failed.isForDamage()).isFalse();
  }

  @Test
  void anotherFailureOfTheDiskIsNeither() {
    StoreFailedException failed =
        of(Status.Code.IOError, Status.SubCode.None, "No such file or directory, it claims");
    assertThat(failed.isForDamage()).isFalse();
    assertThat(failed.isForWantOfRoom()).isFalse();
  }
}
