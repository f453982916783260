package folkmoot.gateway.routes;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.FakeCatalog;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.TestSettings;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.CatalogAsker;
import folkmoot.gateway.routes.common.CommonHeaders;
import folkmoot.gateway.routes.common.FormatGate;
import folkmoot.gateway.routes.common.RequestIds;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class FormatGateTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final CatalogReply RAISED = new CatalogReply.Shown(List.of());
  private static final CatalogReply REFUSED =
      new CatalogReply.NotAllUpdated(
          "", new TreeSet<>(List.of("node-2", "node-3")), Optional.empty());
  private static final CatalogReply SILENT = new CatalogReply.Unknown("Nobody has answered");

  private final TestProbe<CatalogRequest> catalog = KIT.createTestProbe();
  private final KeyspaceCache keyspaces = new KeyspaceCache(FakeCatalog.TYPES);
  private final AtomicLong nanos = new AtomicLong();
  private final Responses responses = new Responses(new CommonHeaders(""), "node-1");
  private final FormatGate gate =
      new FormatGate(
          keyspaces,
          new CatalogAsker(KIT.system(), TestSettings.with().waits(), catalog.ref(), responses),
          responses,
          nanos::get);

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static RequestInfo request() {
    return RequestInfo.of(HttpRequest.POST("/"), new RequestIds("node-1", 0));
  }

  private void foundAt(Format format) {
    var settings = new KeyspaceSettings("raft", 1, 1, new TreeSet<>());
    var sites = new TreeSet<>(List.of(new NodeLocation(new Voter("node-1", "disk"), "", "")));
    var groups = RaftStrategy.RAFT.place(Keyspace.DEFAULT, settings, sites);
    keyspaces.become(
        Catalog.EMPTY.with(Keyspace.DEFAULT, settings, groups).atLevel(format.level()));
  }

  /** Returns the requests that the catalog has got since the last call. A marker ends them. */
  private List<CatalogRequest> requests() {
    CatalogRequest marker =
        new CatalogRequest.Show(Optional.empty(), TIMEOUT, KIT.system().deadLetters());
    catalog.ref().tell(marker);
    List<CatalogRequest> got = new ArrayList<>();
    for (CatalogRequest next = catalog.receiveMessage(TIMEOUT);
        !next.equals(marker);
        next = catalog.receiveMessage(TIMEOUT)) got.add(next);
    return got;
  }

  private void answer(Format asked, CatalogReply reply) {
    var raise = catalog.expectMessageClass(CatalogRequest.RaiseLevel.class, TIMEOUT);
    assertThat(raise.level()).isEqualTo(asked.level());
    raise.replyTo().tell(reply);
  }

  private static CompletionStage<HttpResponse> respond(int status) {
    return CompletableFuture.completedFuture(HttpResponse.create().withStatus(status));
  }

  private static int statusOf(CompletionStage<HttpResponse> response) {
    return response.toCompletableFuture().join().status().intValue();
  }

  private CompletionStage<HttpResponse> require() throws BadRequest {
    return gate.require(Format.VERIFY, request(), TIMEOUT, passed -> respond(200));
  }

  private CompletionStage<HttpResponse> requireEither() {
    return gate.requireEither(
        Format.STAMPS, Format.VERIFY, request(), TIMEOUT, isNewer -> respond(isNewer ? 201 : 200));
  }

  private CompletableFuture<HttpResponse> writeWithStamp() throws BadRequest {
    return gate.preferBriefly(Format.STAMPS, request(), passed -> respond(200))
        .toCompletableFuture();
  }

  @Test
  void twoRaisesForOneRequestShareItsTimeout() {
    requireEither();
    nanos.addAndGet(TIMEOUT.minusMinutes(1).toNanos());
    answer(Format.STAMPS, REFUSED);
    var second = catalog.expectMessageClass(CatalogRequest.RaiseLevel.class, TIMEOUT);
    assertThat(second.timeLeft()).isEqualTo(Duration.ofMinutes(1));
  }

  @Test
  void aFormatInUseCostsNoRequest() throws BadRequest {
    foundAt(Format.STAMPS);
    assertThat(statusOf(require())).isEqualTo(200);
    assertThat(writeWithStamp()).isCompleted();
    assertThat(
            statusOf(
                gate.prefer(Format.STAMPS, request(), TIMEOUT, has -> respond(has ? 201 : 200))))
        .isEqualTo(201);
    gate.preferInBackground(Format.STAMPS);
    gate.preferToSave(Format.STAMPS, 1 << 30);
    assertThat(requests()).isEmpty();
  }

  @Test
  void aRequiredFormatThatDoesNotRiseRefusesTheRequest() throws BadRequest {
    List<Integer> statuses = new ArrayList<>();
    for (CatalogReply reply : List.of(RAISED, REFUSED, SILENT)) {
      var response = require();
      answer(Format.VERIFY, reply);
      statuses.add(statusOf(response));
    }
    assertThat(statuses).containsExactly(200, 409, 503);
  }

  @Test
  void aPreferredFormatThatDoesNotRiseLetsTheRequestGoOn() throws BadRequest {
    List<Integer> statuses = new ArrayList<>();
    for (CatalogReply reply : List.of(RAISED, REFUSED, SILENT)) {
      var response =
          gate.prefer(Format.STAMPS, request(), TIMEOUT, has -> respond(has ? 201 : 200));
      answer(Format.STAMPS, reply);
      statuses.add(statusOf(response));
    }
    assertThat(statuses).containsExactly(201, 200, 200);
  }

  @Test
  void onlyARefusalFallsBackToTheOlderFormat() {
    var newer = requireEither();
    answer(Format.STAMPS, RAISED);
    assertThat(statusOf(newer)).isEqualTo(201);

    var silent = requireEither();
    answer(Format.STAMPS, SILENT);
    assertThat(statusOf(silent)).isEqualTo(503);

    var older = requireEither();
    answer(Format.STAMPS, REFUSED);
    answer(Format.VERIFY, RAISED);
    assertThat(statusOf(older)).isEqualTo(200);

    var neither = requireEither();
    answer(Format.STAMPS, REFUSED);
    answer(Format.VERIFY, REFUSED);
    assertThat(statusOf(neither)).isEqualTo(409);
  }

  @Test
  void frequentWritesShareOneRequestInTwoSeconds() throws BadRequest {
    foundAt(Format.FOUNDING);
    var first = writeWithStamp();
    var second = writeWithStamp();
    answer(Format.STAMPS, REFUSED);
    assertThat(List.of(statusOf(first), statusOf(second))).containsOnly(200);
    nanos.set(Duration.ofSeconds(2).toNanos() - 1);
    assertThat(writeWithStamp()).isCompleted();
    assertThat(requests()).isEmpty();
    nanos.incrementAndGet();
    var third = writeWithStamp();
    answer(Format.STAMPS, RAISED);
    assertThat(statusOf(third)).isEqualTo(200);
  }

  @Test
  void writesDoNotWaitAgainForASilentCatalog() throws BadRequest {
    foundAt(Format.FOUNDING);
    var first = writeWithStamp();
    answer(Format.STAMPS, SILENT);
    assertThat(statusOf(first)).isEqualTo(200);
    nanos.set(Duration.ofSeconds(2).toNanos());
    assertThat(writeWithStamp()).isCompleted();
    assertThat(requests()).hasSize(1);
  }

  @Test
  void writesRaiseNothingBeforeTheClusterIsFounded() throws BadRequest {
    assertThat(writeWithStamp()).isCompleted();
    assertThat(requests()).isEmpty();
  }

  @Test
  void savingSpaceAsksFromFourMebibytesOnAndOnceInAMinute() {
    gate.preferToSave(Format.PBFT_WITHOUT_HISTORY, (4 << 20) - 1);
    gate.preferToSave(Format.BYTES_OF_STORED_ANSWERS, 1);
    assertThat(requests()).isEmpty();
    gate.preferToSave(Format.PBFT_WITHOUT_HISTORY, 1);
    answer(Format.PBFT_WITHOUT_HISTORY, REFUSED);
    nanos.set(Duration.ofMinutes(1).toNanos() - 1);
    gate.preferToSave(Format.PBFT_WITHOUT_HISTORY, 1);
    assertThat(requests()).isEmpty();
    nanos.incrementAndGet();
    gate.preferToSave(Format.PBFT_WITHOUT_HISTORY, 1);
    assertThat(requests()).hasSize(1);
  }
}
