package folkmoot.node.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.protocol.health.DiskCall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DiskCallsTest {
  private final DiskCalls calls = new DiskCalls();

  @ParameterizedTest
  @EnumSource
  void anotherThreadSeesACallUntilItReturns(DiskCall kind) {
    assertThat(calls.get(kind, () -> CompletableFuture.supplyAsync(calls::open).join()))
        .extracting(OpenCall::kind)
        .containsExactly(kind);
    assertThat(calls.open()).isEmpty();
  }

  @Test
  void aCallThatFailsIsNotOpenAnyMore() {
    assertThatThrownBy(() ->
            calls.run(
                DiskCall.LOG_SYNC,
                () -> {
                  throw new IOException("broken");
                }))
        .hasMessage("broken");
    assertThat(calls.open()).isEmpty();
  }

  @Test
  void anInnerCallCountsAsProgressOfTheOuterOne() {
    List<OpenCall> seen = new ArrayList<>();
    calls.run(
        DiskCall.STATE_WRITE,
        () -> {
          seen.addAll(calls.open());
          seen.addAll(calls.get(DiskCall.STATE_READ, calls::open));
          seen.addAll(calls.open());
        });
    assertThat(seen)
        .extracting(OpenCall::kind)
        .containsExactly(DiskCall.STATE_WRITE, DiskCall.STATE_READ, DiskCall.STATE_WRITE);
    assertThat(seen).extracting(OpenCall::id).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({
    "Disk quota exceeded, true",
    "While appending to file: /data/1.sst: Disk quota exceeded, true",
    "While appending to file: /quota/1.sst: Input/output error, false",
    "/quota/1.sst, false"
  })
  void onlyTheTextOfTheErrorTellsOfAQuota(String message, boolean isQuota) {
    assertThat(Quota.isExceededIn(message)).isEqualTo(isQuota);
  }
}
