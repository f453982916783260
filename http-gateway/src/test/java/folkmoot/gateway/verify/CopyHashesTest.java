package folkmoot.gateway.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyHashesTest {
  /** Each letter is the hash of a member; a dash has not answered. */
  @ParameterizedTest
  @CsvSource({
    "aaa,true,",
    "aa-,false,",
    "aba,false,n1",
    "ab,false,",
    "ab-,false,",
    "abc,false,",
    "aabb,false,",
    "aab-,false,",
    "aaab-,false,n3",
    "bcaaa,false,n0",
    "aabb-,false,"
  })
  void onlyAMajorityOfTheMembersOutvotesACopy(String copies, boolean areEqual, String outlier) {
    SortedSet<String> members = new TreeSet<>();
    SortedMap<String, Long> hashes = new TreeMap<>();
    for (int i = 0; i < copies.length(); i++) {
      members.add("n" + i);
      if (copies.charAt(i) != '-') hashes.put("n" + i, (long) copies.charAt(i));
    }
    CopyHashes compared = new CopyHashes("group", 1, members, hashes);
    assertThat(compared.areEqual()).isEqualTo(areEqual);
    assertThat(compared.outlier().orElse(null)).isEqualTo(outlier);
  }
}
