package folkmoot.gateway.routes.backup;

import folkmoot.gateway.routes.admin.KeyspaceRoute;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.PercentDecoding;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.load.LoadPage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Finds the partition of an export or an import. Only these routes show {@code _services} as keys.
 */
public final class BackupRoutes {
  /** A page takes a few MiB until it is answered. */
  private static final int MOST_PAGES = 4;

  /** A large page is encoded, decoded and written as lines, and base64 makes values longer. */
  private static final int LARGE_PAGE_HEAP_BYTES = 4 * ExportRequest.LARGE_PAGE_BYTES;

  private final RouteDependencies shared;
  private final KeyspaceRoute keyspaces;
  private final ExportMeters meters;
  private final VerifyRoute verifications;
  private final HeapAccount largePages;
  private final Semaphore pages = new Semaphore(MOST_PAGES);

  public BackupRoutes(RouteDependencies shared, KeyspaceRoute keyspaces) {
    this.shared = shared;
    this.keyspaces = keyspaces;
    this.largePages = shared.behind().heap().account(Share.EXPORT_PAGES);
    this.verifications = new VerifyRoute(shared);
    this.meters = new ExportMeters(shared.behind().meters(), shared.behind().keyspaces());
  }

  public CompletionStage<HttpResponse> export(RequestInfo request) throws BadRequest {
    ServiceQuery query = new ServiceQuery(request.target().parameters());
    query.allow("partition", "cursor", "purpose", "cut");
    String purpose = query.text("purpose").orElse("backup");
    if (!List.of("backup", "comparison", "salvage", "hash").contains(purpose))
      throw BadRequest.bad(
          "The parameter purpose must be backup, comparison, salvage or hash", "invalid_parameter");
    if (List.of("salvage", "hash").contains(purpose) && query.text("cut").isPresent())
      throw BadRequest.bad(
          "purpose=" + purpose + " reads the present state, and takes no cut", "invalid_parameter");
    Optional<ExportMeters> counted =
        purpose.equals("backup") ? Optional.of(meters) : Optional.empty();
    return withKeyspace(
        request, keyspace -> page(PartitionRequest.of(shared, request, keyspace), counted));
  }

  private CompletionStage<HttpResponse> page(
      PartitionRequest request, Optional<ExportMeters> counted) throws BadRequest {
    if (request.isFor("hash") && !request.type().hasBulkStorage())
      throw BadRequest.bad("purpose=hash needs a Raft keyspace", "not_offered");
    boolean isLarge =
        request.kind() == ExportKind.SNAPSHOT && largePages.free() >= LARGE_PAGE_HEAP_BYTES;
    ExportAnswer answer = new ExportAnswer(request, counted, isLarge);
    Optional<String> cut = request.query().text("cut");
    Continuation<List<String>> read;
    if (cut.isPresent()) read = new CutExport(request, answer, cut.get())::page;
    else
      read =
          request.kind() == ExportKind.SNAPSHOT
              ? new SnapshotExport(request, answer)::page
              : new CopiesExport(request, answer)::page;
    List<String> cursor = answer.cursor();
    if (!pages.tryAcquire()) return answer.busy();
    int heapBytes = isLarge ? LARGE_PAGE_HEAP_BYTES : 0;
    largePages.add(heapBytes);
    return request
        .after(CompletableFuture.completedFuture(cursor), read)
        .whenComplete((response, failure) -> {
          largePages.add(-heapBytes);
          pages.release();
        });
  }

  public CompletionStage<HttpResponse> load(RequestInfo request, Body body) throws BadRequest {
    if (!request.method().equals("POST")) throw BadRequest.method(Route.IMPORT.methods());
    ServiceQuery query = new ServiceQuery(request.target().parameters());
    boolean skips = query.text("positions").isPresent();
    boolean hasSplit = query.text("formerPartitions").isPresent();
    if (skips) query.allow("partition", "positions");
    else if (hasSplit) query.allow("partition", "formerPartitions", "inherited");
    else query.allow("partition", "versions", "stamps", "mode", "positions", "formerPartitions");
    request.conditions().requireNone();
    byte[] lines = body.bytes(ImportRoute.MAX_BODY_BYTES, "Import");
    Duration timeout = query.timeout(shared.settings().waits());
    if ((skips || hasSplit) && lines.length > 0)
      throw BadRequest.bad("positions and formerPartitions take no body", "invalid_parameter");
    boolean renewsStamps = query.text("stamps").isPresent();
    if (renewsStamps) checkStamps(query, lines);
    if (query.text("versions").isPresent()) return renewVersions(request, query, lines);
    if (query.text("mode").isPresent()) return loadInBulk(request, query, lines);
    Continuation<Keyspace> load =
        keyspace -> {
          ImportRoute route = new ImportRoute(PartitionRequest.of(shared, request, keyspace));
          if (renewsStamps) return route.renewStamps();
          if (skips) return route.skipPositions();
          return hasSplit ? route.rememberSplit() : route.serve(lines, false);
        };
    return name(request).equals(Keyspace.SERVICES)
        ? shared.catalog().withServices(request, shared.submitter().left(request, timeout), load)
        : withKeyspace(request, load);
  }

  private CompletionStage<HttpResponse> loadInBulk(
      RequestInfo request, ServiceQuery query, byte[] lines) throws BadRequest {
    if (!query.text("mode").orElseThrow().equals("bulk"))
      throw BadRequest.bad("The parameter mode must be bulk", "invalid_parameter");
    return withKeyspace(
        request,
        keyspace -> {
          ImportRoute route = new ImportRoute(PartitionRequest.of(shared, request, keyspace));
          if (!route.offersBulk())
            throw BadRequest.bad("mode=bulk needs a Raft keyspace of keys", "not_offered");
          return route.serve(lines, true);
        });
  }

  private CompletionStage<HttpResponse> renewVersions(
      RequestInfo request, ServiceQuery query, byte[] lines) throws BadRequest {
    if (!query.text("versions").orElseThrow().equals("new"))
      throw BadRequest.bad("The parameter versions must be new", "invalid_parameter");
    if (lines.length > 0) throw BadRequest.bad("versions=new takes no body", "invalid_parameter");
    if (query.text("mode").isPresent())
      throw BadRequest.bad("versions=new takes no mode", "invalid_parameter");
    if (name(request).equals(Keyspace.SERVICES))
      throw BadRequest.bad("versions=new is not for " + Keyspace.SERVICES, "invalid_parameter");
    return withKeyspace(
        request,
        keyspace ->
            new ImportRoute(PartitionRequest.of(shared, request, keyspace)).renewVersions());
  }

  private static void checkStamps(ServiceQuery query, byte[] lines) throws BadRequest {
    if (!query.text("stamps").orElseThrow().equals("new"))
      throw BadRequest.bad("The parameter stamps must be new", "invalid_parameter");
    if (lines.length > 0 || query.text("mode").or(() -> query.text("versions")).isPresent())
      throw BadRequest.bad("stamps=new takes no body, mode or versions", "invalid_parameter");
  }

  /** Takes a step of a load beside the log. */
  public CompletionStage<HttpResponse> stage(RequestInfo request, Body body) throws BadRequest {
    request.route().requireMethod(request.method());
    request.conditions().requireNone();
    byte[] page = body.bytes(LoadPage.MAX_BYTES, "Page");
    return withKeyspace(
        request,
        keyspace -> new StageRoute(PartitionRequest.of(shared, request, keyspace)).serve(page));
  }

  /** Takes, renews or closes a cut. */
  public CompletionStage<HttpResponse> cut(RequestInfo request, Body body) throws BadRequest {
    request.route().requireMethod(request.method());
    ServiceQuery query = new ServiceQuery(request.target().parameters());
    query.allow();
    Duration timeout = query.timeout(shared.settings().waits());
    byte[] text = CutRoute.read(body);
    return withKeyspace(
        request,
        keyspace -> new CutRoute(shared).serve(request.in(keyspace), keyspace, text, timeout));
  }

  /** Compares the copies of a keyspace. */
  public CompletionStage<HttpResponse> verify(RequestInfo request) throws BadRequest {
    if (!request.method().equals("POST")) throw BadRequest.method(Route.VERIFY.methods());
    ServiceQuery query = new ServiceQuery(request.target().parameters());
    query.allow();
    Duration timeout = query.timeout(shared.settings().waits());
    return withKeyspace(request, keyspace -> verifications.serve(request, keyspace, timeout));
  }

  private CompletionStage<HttpResponse> withKeyspace(
      RequestInfo request, Continuation<Keyspace> then) throws BadRequest {
    Optional<Keyspace> known = shared.behind().keyspaces().find(name(request));
    return known.isPresent()
        ? then.apply(known.get())
        : keyspaces.learn(
            request, name(request), found -> then.respond(found, request, shared.responses()));
  }

  private static String name(RequestInfo request) throws BadRequest {
    return PercentDecoding.decode(Route.firstSegment(request.afterPrefix()));
  }
}
