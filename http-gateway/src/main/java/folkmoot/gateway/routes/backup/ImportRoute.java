package folkmoot.gateway.routes.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.json.BackupLine;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.CatalogAsker;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.Format;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.KeyKind;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaStore;
import folkmoot.protocol.saga.StepMarkerRule;
import folkmoot.protocol.stream.Slices;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Writes records of a backup to a group with a log, in one entry. Unlike a batch it keeps times of
 * expiry, markers of sagas, and the records of the services.
 */
public record ImportRoute(PartitionRequest request) {
  /** The largest value fits also in base64. */
  public static final int MAX_BODY_BYTES = 2 << 20;

  private static final int MAX_RECORDS = 1000;
  static final int MAX_ENTRY_BYTES = (1 << 20) + Keys.MAX_BYTES;
  private static final WriteConcern MAJORITY = new WriteConcern.Majority();

  /**
   * Returns true if the records can be loaded as sorted files. Services and streams need their
   * history.
   */
  boolean offersBulk() {
    return KeyspaceContent.of(request.keyspace().settings()) == KeyspaceContent.KEYS
        && !request.keyspace().name().equals(Keyspace.SERVICES)
        && request.type().hasBulkStorage();
  }

  /**
   * @param isBulk the records may bypass the history of changes
   */
  CompletionStage<HttpResponse> serve(byte[] body, boolean isBulk) throws BadRequest {
    requireLog();
    List<BackupRecord> records = records(body);
    long now = request.shared().wallMillis();
    records.removeIf(record -> record.isExpiredAt(now));
    if (records.isEmpty()) return written(0);
    return request.after(
        request.submit(
            write(records, now, isBulk),
            Idempotency.withStamp(
                    Idempotency.ofBytes(request.info(), "import", "", body), request.info())
                .map(key -> Idempotency.marked(key, request.info())),
            request.left()),
        answer -> {
          ClientReply reply = PartitionRequest.reply(answer);
          if (reply instanceof ClientReply.Ran ran && !ran.succeeded())
            throw invalid("the first marker exists already");
          return reply instanceof ClientReply.Written || reply instanceof ClientReply.Ran
              ? written(records.size())
              : request.failure(answer);
        });
  }

  /**
   * Gives all keys of the partition versions that no earlier cluster has given. The same entry
   * refuses earlier stamps.
   */
  CompletionStage<HttpResponse> renewVersions() throws BadRequest {
    requireLog();
    long base = VersionRule.baseAt(request.shared().wallMillis());
    return rebase(VersionRule.refusingStamps(base));
  }

  /** Makes the partition refuse earlier stamps, and keeps its versions. */
  CompletionStage<HttpResponse> renewStamps() throws BadRequest {
    requireLog();
    return rebase(VersionRule.ONLY_STAMPS);
  }

  /** Gives the next event a position that no earlier cluster has given. */
  CompletionStage<HttpResponse> skipPositions() throws BadRequest {
    if (!request.query().text("positions").orElseThrow().equals("new"))
      throw BadRequest.bad("The parameter positions must be new", "invalid_parameter");
    requirePositions();
    long above = VersionRule.baseAt(request.shared().wallMillis());
    return renew(new Operation.SkipPositions(above, MAJORITY), new JsonWriter(20));
  }

  /** Stores in the catalog what the first line of an export says of splits. */
  CompletionStage<HttpResponse> rememberSplit() throws BadRequest {
    Keyspace keyspace = request.keyspace();
    List<Integer> former = formerPartitions(keyspace.groups().size());
    long inherited = request.query().number("inherited", 0, ServiceQuery.MAX_NUMBER, 0);
    requirePositions();
    // After a drop or a split, the number of the partition means another one.
    UnaryOperator<Keyspace> step =
        now ->
            now.number() == keyspace.number()
                ? new Ancestry(now).restored(former, request.partition(), inherited)
                : now;
    return record(step, request.shared().catalog(), request.left());
  }

  private List<Integer> formerPartitions(int present) throws BadRequest {
    List<Integer> former = new ArrayList<>();
    for (String text : request.query().text("formerPartitions").orElseThrow().split(",", -1)) {
      int count = text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0;
      if (Integer.bitCount(count) != 1 || count >= present || former.contains(count))
        throw BadRequest.bad(
            "The parameter formerPartitions must list different powers of two below " + present,
            "invalid_parameter");
      former.add(count);
    }
    return former;
  }

  private CompletionStage<HttpResponse> record(
      UnaryOperator<Keyspace> step, CatalogAsker catalog, Duration timeout) {
    String name = request.keyspace().name();
    return request.after(
        catalog.ask(timeout, to -> new CatalogRequest.AdvanceSplit(name, step, timeout, to)),
        reply ->
            reply instanceof CatalogReply.Advanced
                ? written(0)
                : CompletableFuture.completedFuture(catalog.failure(request.info(), reply)));
  }

  private void requirePositions() throws BadRequest {
    if (!request.hasPositions())
      throw BadRequest.bad("positions and formerPartitions are only for streams", "not_offered");
  }

  private CompletionStage<HttpResponse> rebase(long base) {
    return renew(
        new Operation.Rebase(base, MAJORITY),
        new JsonWriter(48).field("refusesEarlierStamps", true));
  }

  private CompletionStage<HttpResponse> renew(Operation write, JsonWriter success) {
    return request.after(
        request.submit(write, Optional.empty(), request.left()),
        answer ->
            PartitionRequest.reply(answer) instanceof ClientReply.Written
                ? request.answer(200, success.field("count", 0))
                : request.failure(answer));
  }

  private void requireLog() throws BadRequest {
    if (request.kind() != ExportKind.SNAPSHOT)
      throw BadRequest.notOfferedBy(
          "An import", request.keyspace().settings().strategy(), List.of());
  }

  private CompletionStage<HttpResponse> written(int count) {
    return request.answer(200, new JsonWriter(20).field("count", count));
  }

  private List<BackupRecord> records(byte[] body) throws BadRequest {
    List<BackupRecord> records = new ArrayList<>();
    long bytes = 0;
    try {
      for (byte[] line : BackupLine.split(body, MAX_RECORDS)) {
        BackupRecord record = record(line, records.size() + 1);
        records.add(record);
        bytes += record.key().getBytes(UTF_8).length + record.value().length;
      }
    } catch (IllegalArgumentException tooMany) {
      throw invalid(tooMany.getMessage());
    }
    if (bytes > MAX_ENTRY_BYTES) throw BadRequest.tooLarge("Keys and values", MAX_ENTRY_BYTES);
    return records;
  }

  private BackupRecord record(byte[] line, int number) throws BadRequest {
    try {
      BackupRecord record = BackupLine.read(line);
      check(record);
      return record;
    } catch (InvalidJson | IllegalArgumentException malformed) {
      throw invalid(malformed.getMessage()).in("Record " + number);
    } catch (BadRequest refusal) {
      throw refusal.in("Record " + number);
    }
  }

  private void check(BackupRecord record) throws BadRequest, InvalidJson {
    String key = Keys.require(record.key());
    if (isOfTrim(record) && !request.shared().behind().keyspaces().has(Format.SAFE_DEFAULTS))
      throw new BadRequest(
          409,
          "The mark of a trim needs format 21: upgrade all nodes, and remove MAX_FORMAT",
          "not_all_updated");
    if (record.isMarker()) {
      if (record.expiresAt() == 0) throw invalid("a marker needs expiresAt");
      if (Counters.decode(record.value()) == 0)
        throw invalid("a marker needs a number as its value");
    } else if (!record.type().isEmpty()) {
      throw invalid("the only type is " + BackupRecord.MARKER);
    } else if (isSkippedRange(record)) {
      if (!key.matches(StreamKeys.SKIPPED + "0[0-9]{18}"))
        throw invalid("the key of a skipped range must end in a position of 19 digits");
    } else if (request.keyspace().name().equals(Keyspace.SERVICES)) {
      // The coordinator would stop its node at a saga that it cannot read.
      if (key.startsWith(SagaStore.SAGAS) || key.startsWith(SagaStore.UNFINISHED))
        SagaCodec.saga(record.value());
      if (key.startsWith(SagaStore.STEPS)) SagaCodec.steps(record.value());
    } else if (KeyspaceContent.of(request.keyspace().settings()) == KeyspaceContent.STREAMS) {
      checkOfStreams(record);
    } else if (KeyspaceContent.of(request.keyspace().settings()) == KeyspaceContent.ENTITIES) {
      checkOfEntities(key, record.value());
    } else {
      checkOfKeys(key, record.value());
    }
  }

  /** The position of a mark comes before the mark itself, and has its key. */
  private boolean isOfTrim(BackupRecord record) {
    if (!request.hasPositions()) return false;
    boolean isPosition = record.key().startsWith(StreamKeys.POSITIONS);
    return (isPosition ? new String(record.value(), UTF_8) : record.key())
        .startsWith(StreamKeys.MARKS);
  }

  private boolean isSkippedRange(BackupRecord record) {
    return record.key().startsWith(StreamKeys.SKIPPED) && request.hasPositions();
  }

  private void checkOfEntities(String key, byte[] value) throws BadRequest {
    Object content =
        Stored.read(() -> EntityKeys.check(key, value))
            .orElseThrow(() -> invalid("a record is none of a keyspace of entities"));
    boolean namesClass = content instanceof StoredEvent event && !event.className().isEmpty();
    Format needed = namesClass ? Format.SAFE_DEFAULTS : KeyKind.of(key).orElseThrow().format();
    if (!request.shared().behind().keyspaces().has(needed))
      throw new BadRequest(
          409,
          "The record needs format 21: upgrade all nodes, and remove MAX_FORMAT",
          "not_all_updated");
    if (new Ancestry(request.keyspace()).wasSplit()
        && !EntityKeys.fits(key, value, request.keyspace(), request.group().id()))
      throw invalid("an entity belongs to another partition, since the keyspace was split");
    if (content instanceof Due due
        && due.message().attached(Attachment.FailedActivity.class).isPresent()
        && !due.message().namesActivity())
      throw invalid("a failed activity must name an activity, as in @send-mail");
    // The node would send it with the secret headers of the participant, as a step of a saga.
    if (!EntityKeys.callsParticipant(key, value)) return;
    try {
      request.info().clearance().requireAlso(AccessRole.WRITE, Keyspace.SERVICES);
    } catch (BadRequest forbidden) {
      throw forbidden.in("It is a call to a participant");
    }
  }

  void checkOfKeys(String key, byte[] value) throws BadRequest, InvalidJson {
    if (!request.keyspace().groupOf(key).id().equals(request.group().id()))
      throw invalid("a key belongs to another partition");
    JsonReader.requireValue(value, request.shared().settings().limits().maxJsonDepth());
  }

  /** A reader of events would fail at a record of another form. */
  private void checkOfStreams(BackupRecord record) throws BadRequest, InvalidJson {
    String key = record.key();
    if (key.equals(StreamKeys.LAST_POSITION)) return;
    int maxDepth = request.shared().settings().limits().maxJsonDepth();
    boolean isPosition = key.startsWith(StreamKeys.POSITIONS);
    String named = isPosition ? new String(record.value(), UTF_8) : key;
    String stream =
        StreamKeys.ownerOf(named).orElseThrow(() -> invalid("a key belongs to no stream"));
    List<Keyspace.Group> groups = request.keyspace().groups();
    int partition = Slices.partitionOf(Slices.of(StreamKeys.idOf(stream)), groups.size());
    if (!groups.get(partition).id().equals(request.group().id()))
      throw invalid("a stream belongs to another partition");
    if (key.equals(StreamKeys.version(stream)) || key.startsWith(StreamKeys.keysAt(stream))) {
      JsonReader.requireValue(record.value(), maxDepth);
    } else if (!(StreamKeys.isEvent(named, stream) || StreamKeys.isMark(named, stream))
        || (isPosition && !key.matches("p/0[0-9]{18}"))) {
      throw invalid("a key names no event");
    } else if (!isPosition) {
      JsonReader.requireValue(
          StreamEvent.of(new ScanRange.Item(key, 0, record.value())).data(), maxDepth);
    }
  }

  static BadRequest invalid(String reason) {
    return BadRequest.bad("Invalid records: " + reason, "invalid_record");
  }

  /**
   * Returns the write of records that have not expired. A batch is cheaper, since it has no result
   * for each key. But PBFT counts its keys as data, so the largest value fits only in a
   * transaction.
   */
  public static Operation write(List<BackupRecord> records, long now, boolean isBulk) {
    if ((isBulk || records.size() > 1)
        && records.stream().allMatch(record -> record.expiresAt() == 0)) {
      SortedMap<String, byte[]> updates = new TreeMap<>();
      records.forEach(record -> updates.put(record.key(), record.value()));
      return isBulk
          ? new Operation.Load(updates, MAJORITY)
          : new Operation.PutAll(updates, MAJORITY);
    }
    List<Step> steps = records.stream().map(record -> step(record, now)).toList();
    return new Operation.Transact(new Transaction(List.of(), steps, List.of(), 0), MAJORITY);
  }

  private static Step step(BackupRecord record, long now) {
    if (record.expiresAt() == 0) return new Step.Put(record.key(), record.value());
    long ttl = Math.min(record.expiresAt() - now, Transaction.MAX_TTL_MILLIS);
    return record.isMarker()
        ? new Step.Marker(
            record.key(),
            StepMarkerRule.ABSENT,
            Counters.decode(record.value()),
            StepMarkerRule.ABSENT,
            ttl)
        : new Step.PutFor(record.key(), record.value(), ttl);
  }
}
