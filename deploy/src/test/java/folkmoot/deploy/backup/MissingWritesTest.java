package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore goes on from its own writes, and from nothing else. */
class MissingWritesTest {
  private static List<BackupRecord> records(String type, String values) {
    return Stream.ofNullable(values)
        .flatMap(all -> Stream.of(all.split(" ")))
        .map(value -> new BackupRecord("k", type, value.getBytes(UTF_8), 0))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''           | 1             |                     | 1
          ''           | 1 1 2         | 2                   | 1
          ''           | 1             | 2                   | refused
          ''           |               | 2                   | refused
          g_counter    | 5             | 5                   | ''
          g_counter    | 5             | 3                   | refused
          g_counter    | 9223372036854775809 | 9223372036854775807 | op:increment,by:2
          pn_counter   | -5            |                     | op:decrement,by:5
          pn_counter   | 0             | 987654321987        | op:decrement,by:987654321987
          pn_counter   | 0             | 1                   | refused
          or_set       | [1,2]         | [1]                 | op:add,value:2
          or_set       | [1,2]         | [3]                 | refused
          or_set       | []            | ["moot-restore"]    | op:remove,value:moot-restore
          or_map       | {"a":1,"b":2} | {"a":1}             | op:put,field:b,value:2
          or_map       | {"a":1}       | {"a":2}             | refused
          text         | "😀bc"        | "😀"                | op:insert,position:1,text:bc
          text         | "abc"         | "b"                 | refused
          mv_register  | [1,2]         |                     | op:set,value:1 op:add,value:2
          mv_register  | [1,2]         | [1]                 | op:add,value:2
          mv_register  | [1,2]         | [1,3]               | refused
          lww_register | 1             | 2                   | refused
          """)
  void writes(String type, String wanted, String present, String expected) {
    String writes =
        MissingWrites.of(
                type.isEmpty() ? ExportKind.SIBLINGS : ExportKind.CRDT,
                new RecordPair(records(type, wanted), records(type, present)))
            .map(all ->
                all.stream()
                    .map(write -> new String(write.value(), UTF_8))
                    .collect(Collectors.joining(" ")))
            .orElse("refused");
    assertThat(writes.replaceAll("\"type\":\"\\w+\",|[\"{}]", "")).isEqualTo(expected);
  }
}
