package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.LoadSteps;
import folkmoot.gateway.client.LoadSteps.Result;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.routes.backup.ImportRoute;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.KeyKind;
import folkmoot.protocol.load.LoadPage;
import folkmoot.protocol.load.StagedContent;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.store.ContentHash;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Backs up a keyspace by a cut, and restores it beside the original in the steps of {@code moot
 * restore}. Both must end, and the copy must equal the backup.
 */
final class Backups implements Workload {
  static final String COPY = "restored";
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ServicesWorld world;
  private final GroupsSimulation run;
  private final String source;
  private final boolean hasEntities;
  private final Deque<Runnable> steps = new ArrayDeque<>();
  private CrossWorld cross;
  private CutUser cuts;
  private boolean hasBackup;

  Backups(GroupsSimulation run, String source) {
    this.world = run.worldOf("backups");
    this.run = run;
    this.source = source;
    this.hasEntities = source.equals(EntityNodes.KEYSPACE);
  }

  @Override
  public void start() {
    turnTo(source, () -> {}, this::backUp);
    // Few cuts succeed under faults, so these often wait for the backup, and meet the restore.
    if (world.chance().nextInt(3) > 0) run.goUntil(() -> hasBackup, Duration.ofMillis(100), 20);
  }

  /** Waits for a keyspace. Further calls go to that keyspace. */
  private void turnTo(String name, Runnable create, Runnable then) {
    Keyspace found = world.catalogs().latest().find(name).orElse(null);
    if (found == null) {
      create.run();
      world.within(200, () -> turnTo(name, create, then));
      return;
    }
    cross =
        new CrossWorld(
            world.around(), world.cluster(), world.chance(), found, 1, run.plan.nodes().holds());
    then.run();
  }

  private void backUp() {
    cuts =
        new CutUser(
            cross, store -> store, (invoked, returned, records) -> restore(cuts.partitions));
    cuts.isDone = () -> hasBackup;
    cuts.next();
  }

  /** Restores a point of the archive instead, if that comes before a cut. */
  void offer(Function<String, List<List<BackupRecord>>> point) {
    if (cuts != null && !point.apply(source).isEmpty()) restore(point.apply(source));
  }

  private void restore(List<List<BackupRecord>> backup) {
    if (hasBackup) return;
    List<BackupRecord> records = backup.stream().flatMap(List::stream).toList();
    // Messages between partitions are the hardest part of a backup of entities.
    String wanted = hasEntities && backup.size() > 1 ? "e/" + EntityKeys.OUTBOXES : "";
    if (!world.isHealed() && records.stream().noneMatch(each -> each.key().startsWith(wanted)))
      return;
    hasBackup = true;
    if (hasEntities) world.cluster().entities.orElseThrow().restored = records;

    KeyspaceSettings old = cross.keyspace().settings();
    var settings =
        new KeyspaceSettings(
            old.strategy(),
            KeyspaceSettings.USUAL,
            backup.size(),
            old.members(),
            old.concern(),
            old.options());
    var create = new CatalogRequest.Create(COPY, settings, TIMEOUT, world.system().nobody());
    steps.add(() -> turnTo(COPY, () -> world.tellCatalog(create), this::next));
    List<Partition> all =
        IntStream.range(0, backup.size())
            .mapToObj(at -> new Partition(at, backup.get(at)))
            .toList();
    if (hasEntities) all.forEach(each -> steps.add(() -> each.pause(true)));
    all.forEach(each -> steps.addAll(List.of(each::renewVersions, each::load, each::compare)));
    if (hasEntities) all.forEach(each -> steps.add(() -> each.pause(false)));
    steps.element().run();
  }

  private void next() {
    steps.remove();
    if (!steps.isEmpty()) world.within(200, steps.element());
    else if (isJudged()) world.count("backup_restored");
  }

  /** A recovery may lose the writes of a restore. */
  private boolean isJudged() {
    return !world.cluster().hasLostMajority();
  }

  @Override
  public List<String> unfinished() {
    if (!hasBackup) return List.of("a backup of " + source);
    return steps.isEmpty() ? List.of() : List.of(steps.size() + " steps of a restore");
  }

  private <T> void repeat(
      BiConsumer<StoreClient, Consumer<T>> call, Predicate<T> isFinal, Consumer<T> then) {
    Runnable again = () -> world.within(100, () -> repeat(call, isFinal, then));
    cross.ask(TIMEOUT, call, told -> told.filter(isFinal).ifPresentOrElse(then, again));
  }

  private final class Partition {
    private final int number;
    private final List<BackupRecord> backup;
    private final List<BackupRecord> missing = new ArrayList<>();

    Partition(int number, List<BackupRecord> backup) {
      this.number = number;
      this.backup = backup;
      for (BackupRecord record : backup) if (isContent(record.key())) missing.add(record);
    }

    private boolean isContent(String key) {
      return !hasEntities || (KeyKind.of(key).isPresent() && EntityKeys.isRestored(key));
    }

    private String group() {
      return cross.keyspace().groups().get(number).id();
    }

    void pause(boolean isPaused) {
      write(List.of(new BackupRecord(EntityKeys.PAUSED, String.valueOf(isPaused).getBytes(UTF_8))));
    }

    void renewVersions() {
      long base = VersionRule.refusingStamps(VersionRule.baseAt(nowMillis()));
      submit(new Operation.Rebase(base, CrossWorld.MAJORITY), Optional.empty(), any -> next());
    }

    private long nowMillis() {
      return world.cluster().members().get(0).wallMillis();
    }

    void load() {
      List<BackupRecord> lasting = missing.stream().filter(each -> each.expiresAt() == 0).toList();
      if (hasEntities || lasting.isEmpty() || world.chance().nextInt(4) == 0) write(missing);
      else
        take(
            load -> load.open(1),
            id -> stage(new StagedContent(id, 0, 0), 0, lasting),
            () -> write(missing));
    }

    private void stage(StagedContent sent, int pages, List<BackupRecord> rest) {
      StateModel model = world.invariants().find(group()).orElseThrow().snapshots().model();
      long id = sent.load();
      if (rest.isEmpty()) {
        model.stage(new LoadCall.Seal(sent));
        take(load -> load.finish(sent), any -> onAdopted(), () -> abort(id));
        return;
      }
      int count = 1 + world.chance().nextInt(rest.size());
      LoadPage records = new LoadPage();
      long hash = sent.hash();
      for (BackupRecord record : rest.subList(0, count)) {
        records.add(record.key().getBytes(UTF_8), record.value());
        hash += ContentHash.ofKey(record.key().getBytes(UTF_8), id, record.value());
      }
      StagedContent more = new StagedContent(id, sent.records() + count, hash);
      LoadCall.Page page = new LoadCall.Page(id, pages, records.take());
      model.stage(page);
      take(
          load -> load.stage(page, load.group().nodes()),
          any -> stage(more, pages + 1, rest.subList(count, rest.size())),
          () -> abort(id));
    }

    private void onAdopted() {
      world.count("load_adopted");
      write(missing.stream().filter(each -> each.expiresAt() != 0).toList());
    }

    private void abort(long id) {
      world.count("load_aborted");
      take(load -> load.abort(id), any -> write(missing), () -> world.within(100, () -> abort(id)));
    }

    /** Takes a step of a load. Like the command, it does not wait for ever for a silent copy. */
    private void take(LoadSteps.Choice step, Consumer<Long> then, Runnable giveUp) {
      Backups.this.<Result>repeat(
          (store, told) -> {
            Keyspace.Group group = cross.keyspaceAt(store).groups().get(number);
            new LoadSteps(store, group, run.plan.nodes().loads(), () -> TIMEOUT)
                .take(step, result -> world.within(5, () -> told.accept(result)));
          },
          result ->
              result instanceof LoadSteps.Done
                  || result instanceof LoadSteps.Refused
                  || (result instanceof LoadSteps.Later && world.chance().nextInt(4) == 0),
          result -> {
            if (result instanceof LoadSteps.Done done) then.accept(done.number());
            else giveUp.run();
          });
    }

    private void write(List<BackupRecord> records) {
      long now = nowMillis();
      List<BackupRecord> rest = records.stream().filter(each -> !each.isExpiredAt(now)).toList();
      if (rest.isEmpty()) {
        next();
        return;
      }
      int count = Math.min(rest.size(), 1 + world.chance().nextInt(64));
      boolean isBulk = !hasEntities && world.chance().nextBoolean();
      Digest key = new Digest(world.chance().nextLong(), 0);
      submit(
          ImportRoute.write(rest.subList(0, count), now, isBulk),
          Optional.of(new IdempotencyKey(key, key)),
          any -> write(rest.subList(count, rest.size())));
    }

    void compare() {
      ScanRange all = new ScanRange("", Optional.empty(), 100_000, 1 << 20);
      submit(new Operation.Scan(all, ReadLevel.STRONG), Optional.empty(), this::onRead);
    }

    private void onRead(ClientReply page) {
      Map<String, byte[]> found = new TreeMap<>();
      ((ClientReply.Page) page).items().forEach(item -> found.put(item.key(), item.value()));
      // A host may list its migrations in the new keyspace before the pause. The command allows
      // that, too, unless the backup has a list of its own.
      if (hasEntities)
        found
            .keySet()
            .removeIf(key ->
                KeyKind.of(key).equals(Optional.of(KeyKind.MIGRATIONS))
                    && backup.stream().noneMatch(record -> record.key().equals(key)));
      for (BackupRecord record : backup) {
        byte[] value = found.remove(record.key());
        if (value == null ? !mayHaveExpired(record) : !Arrays.equals(value, record.value()))
          found.put(record.key(), value);
      }
      List<String> wrong = found.keySet().stream().filter(this::isContent).toList();
      world.log().check(wrong.isEmpty(), "restore: %s differs in %s", group(), wrong);
      if (!world.isHealed() && isJudged()) world.count("restored_under_load");
      next();
    }

    /** The clocks of the nodes differ by seconds, unless they jump. */
    private boolean mayHaveExpired(BackupRecord record) {
      return record.isExpiredAt(run.late.isPresent() ? Long.MAX_VALUE : nowMillis() + 10_000);
    }

    private void submit(Operation call, Optional<IdempotencyKey> key, Consumer<ClientReply> then) {
      Backups.this.<Answer>repeat(
          (store, told) ->
              store.submit(group(), call, RequestOptions.of(TIMEOUT).withKey(key), told),
          answer -> answer.clientReply().filter(Backups::isDone).isPresent(),
          answer -> then.accept(answer.clientReply().orElseThrow()));
    }
  }

  private static boolean isDone(ClientReply reply) {
    return reply instanceof ClientReply.Written
        || reply instanceof ClientReply.Ran
        || reply instanceof ClientReply.Page;
  }
}
