package folkmoot.deploy.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.KeyKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Restores a backup into a running cluster. It never replaces or deletes a value. */
public final class Restore implements AutoCloseable {
  private final ClusterAccess cluster;
  private final BackupFile file;
  private final Path temporaryFolder;
  private final Terminal terminal;
  private final boolean resumes;

  /** By their names in the cluster, without the services. */
  private final SortedMap<String, Manifest.Entry> keyspaces;

  /** These have positions of events, and may include the services. */
  private final SortedMap<String, Manifest.Entry> streams;

  private final Optional<ServicesRestore> services;
  private final SortedMap<String, ObjectNode> toCreate = new TreeMap<>();
  private final SortedMap<String, Repartitioned> repartitioned = new TreeMap<>();
  private final SortedMap<String, EntityPause> pauses = new TreeMap<>();

  /** The keyspaces of entities that an interrupted restore has loaded whole. */
  private final SortedSet<String> loaded = new TreeSet<>();

  /** The version pins that are still to be set, by the names of their keyspaces in the cluster. */
  private final Map<String, List<Manifest.Pin>> pins = new HashMap<>();

  private final List<String> warnings = new ArrayList<>();

  /**
   * Checks that the cluster can take these keyspaces, and changes nothing.
   *
   * @param chosen by their names in the cluster
   * @param resumes entities and sagas may go on at once; otherwise they stay paused
   * @throws Failure if it cannot
   */
  public Restore(
      ClusterAccess cluster,
      BackupFile file,
      SortedMap<String, Manifest.Entry> chosen,
      boolean resumes,
      Path temporaryFolder,
      Terminal terminal) {
    this.cluster = cluster;
    this.file = file;
    this.temporaryFolder = temporaryFolder;
    this.terminal = terminal;
    this.resumes = resumes;
    this.keyspaces = new TreeMap<>(chosen);
    terminal.progress("checking the cluster", "");
    this.streams = new TreeMap<>(chosen);
    streams.values().removeIf(entry -> !entry.hasPositions());
    this.services =
        Optional.ofNullable(keyspaces.remove(Keyspace.SERVICES))
            .map(entry -> new ServicesRestore(cluster, file, entry, choice(chosen), resumes));
    keyspaces.forEach((name, entry) -> {
      if (entry.content() == KeyspaceContent.ENTITIES)
        pauses.put(
            name, new EntityPause(cluster, name, entry.partitions().size(), file.checksum()));
    });
    if (!areOnlySagasLeft()) plan();
    pauses.keySet().forEach(this::warnOfConsumers);
    services.flatMap(ServicesRestore::consumersThatGoBack).ifPresent(warnings::add);
  }

  private void warnOfConsumers(String name) {
    Manifest.Entry entry = keyspaces.get(name);
    RewoundConsumers consumers = new RewoundConsumers();
    for (int partition = 0; partition < entry.partitions().size(); partition++)
      file.records(entry, partition).forEach(consumers::addOfEntities);
    consumers.warning(name).ifPresent(warnings::add);
  }

  /** An application that starts on empty disks writes these, and they stand for nothing yet. */
  private static boolean isOfStartedApplication(BackupRecord record) {
    KeyKind kind = KeyKind.of(record.key()).orElse(null);
    return kind == KeyKind.FEED
        || kind == KeyKind.MIGRATIONS
        || (kind == KeyKind.CONSUMER && Counters.decode(record.value()) == 0);
  }

  /** A pause is neither copied nor compared, since all partitions must get it or none. */
  private static boolean isOfEntities(BackupRecord record) {
    return EntityKeys.isRestored(record.key()) && !record.key().equals(EntityKeys.SUSPENDED);
  }

  private boolean has(Manifest.Entry entry, Predicate<BackupRecord> wanted) {
    return IntStream.range(0, entry.partitions().size())
        .anyMatch(partition -> file.records(entry, partition).filter(wanted).next() != null);
  }

  /** Describes which keyspaces are left out or renamed; empty if none is. */
  private String choice(SortedMap<String, Manifest.Entry> chosen) {
    StringBuilder choice = new StringBuilder();
    for (Manifest.Entry entry : file.manifest().keyspaces())
      if (!chosen.containsKey(entry.name())) choice.append(" -").append(entry.name());
    chosen.forEach((name, entry) -> {
      if (!name.equals(entry.name()))
        choice.append(' ').append(entry.name()).append('=').append(name);
    });
    return choice.toString();
  }

  private boolean areOnlySagasLeft() {
    return services.filter(ServicesRestore::areSagasBegun).isPresent();
  }

  private void plan() {
    SortedMap<String, JsonNode> existing = cluster.keyspaces();
    List<String> nodes = cluster.members();
    keyspaces.forEach((name, entry) -> {
      List<Manifest.Pin> pinned = file.manifest().pinsOf(entry);
      if (existing.containsKey(name)) {
        FittedSettings.requireCompatible(name, entry.settings(), existing.get(name));
        FittedSettings.nameDifferences(name, entry.settings(), existing.get(name), warnings::add);
        pins.put(
            name,
            new VersionPins(cluster, name).missing(pinned, existing.get(name), warnings::add));
        repartition(name, entry, existing.get(name));
        if (pauses.containsKey(name) && pauses.get(name).isReleasing()) loaded.add(name);
        else partitions(name).forEach(PartitionRestore::requireNothingElse);
      } else {
        toCreate.put(name, FittedSettings.of(name, entry.settings(), nodes, warnings::add));
        pins.put(name, pinned);
      }
      if (pauses.containsKey(name) && !loaded.contains(name)) requireRightToCall(name, entry);
    });
    services.ifPresent(all -> all.idleRecords(groups()).requireNothingElse());
  }

  /** Otherwise the import of a call would be refused when a part of the backup is written. */
  private void requireRightToCall(String name, Manifest.Entry entry) {
    Predicate<BackupRecord> isCall =
        record -> EntityKeys.callsParticipant(record.key(), record.value());
    if (has(entry, isCall) && !cluster.mayStartSagas())
      throw Failure.of(
          ExitCode.PRECONDITION,
          name
              + " would get open calls to participants: that also needs the role write in _services, which this token lacks");
  }

  private void repartition(String name, Manifest.Entry entry, JsonNode existing) {
    int partitions = existing.path("partitions").asInt();
    Partitioning partitioning = Partitioning.of(existing.path(Partitioning.OPTION).asText());
    boolean hashesAlike =
        partitions == 1
            || partitioning == Partitioning.of(entry.settings().path(Partitioning.OPTION).asText());
    if (partitions == entry.partitions().size() && hashesAlike) return;
    if (services.filter(all -> all.hasUnfinishedSagasIn(entry.name())).isPresent())
      throw Failure.of(
          ExitCode.PRECONDITION,
          name
              + " has other partitions than in the backup, where it has unfinished sagas: take a backup when they have ended, or keep the partitions");
    terminal.progress("sorting " + name + " into " + partitions + " partitions", "");
    repartitioned.put(
        name, new Repartitioned(file, entry, partitioning, partitions, temporaryFolder));
  }

  @Override
  public void close() {
    repartitioned.values().forEach(Repartitioned::close);
  }

  /** Returns a sentence for each thing that will differ from the backup. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Returns the keyspaces that the restore leaves paused. */
  public List<String> paused() {
    return resumes ? List.of() : List.copyOf(pauses.keySet());
  }

  /** Returns how many sagas the restore leaves paused. */
  public long pausedSagas() {
    return services.map(ServicesRestore::pausedSagas).orElse(0L);
  }

  /** Tells whether the format of the cluster is too old to rule out repeated fencing tokens. */
  public boolean mayRepeatTokens() {
    return services.filter(ServicesRestore::mayRepeatTokens).isPresent();
  }

  /**
   * Returns the keys that exceed the limits of the cluster, and so are incomplete.
   *
   * @param aboveToken new fencing tokens exceed this one, too
   */
  public List<String> run(long aboveToken, boolean keepsPositions) {
    List<String> tooLarge = new ArrayList<>();
    try {
      // An interrupted restore may have released some partitions without a pause.
      for (String name : paused())
        if (areOnlySagasLeft() || loaded.contains(name)) pauses.get(name).suspend();
      // The services keep their versions, which are parts of fencing tokens.
      if (services.isPresent()) PartitionRestore.renew(cluster, Keyspace.SERVICES, 0, "stamps=new");
      services.ifPresent(all -> all.raiseTokens(aboveToken));
      if (!areOnlySagasLeft()) loadUnlessSplit(tooLarge, keepsPositions);
      if (resumes)
        pauses.values().stream().filter(EntityPause::isSuspended).forEach(EntityPause::resume);
      pauses.values().forEach(EntityPause::release);
      services.ifPresent(ServicesRestore::startSagas);
      pauses.values().forEach(EntityPause::finish);
    } catch (Failure failure) {
      if (failure.exitCode() != ExitCode.UNAVAILABLE) throw failure;
      throw Failure.of(
          ExitCode.UNKNOWN_OUTCOME, failure.getMessage() + "; repeat the command to go on");
    }
    return tooLarge;
  }

  /** Each request names a partition by its number, to which a split gives another meaning. */
  private void loadUnlessSplit(List<String> tooLarge, boolean keepsPositions) {
    try {
      load(tooLarge, keepsPositions);
    } catch (Failure failure) {
      if (failure.exitCode() != ExitCode.UNAVAILABLE) requireSamePartitions();
      throw failure;
    }
    requireSamePartitions();
  }

  private void requireSamePartitions() {
    cluster
        .keyspaces()
        .forEach((name, found) -> {
          if (keyspaces.containsKey(name)
              && found.path("partitions").asInt() > partitions(name).size())
            throw Failure.of(
                ExitCode.VIOLATION,
                name
                    + " was split during the restore: drop it, repeat the command, and split it afterwards");
        });
  }

  private void load(List<String> tooLarge, boolean keepsPositions) {
    StagedRestore staged = new StagedRestore(cluster, file.checksum(), terminal);
    for (String name : keyspaces.keySet()) {
      if (loaded.contains(name)) continue;
      if (toCreate.containsKey(name)) cluster.create(name, toCreate.remove(name));
      // It comes first, so that a repeated restore finds the pause.
      if (!resumes && pauses.containsKey(name)) pauses.get(name).suspend();
      if (pauses.containsKey(name)) pauses.get(name).pause();
      pins.get(name).forEach(new VersionPins(cluster, name)::set);
      Manifest.Entry entry = keyspaces.get(name);
      boolean isStaged = false;
      for (PartitionRestore partition : partitions(name)) {
        partition.renewVersions();
        if (staged.load(partition)) isStaged = true;
        else
          partition.load(terminal).forEach(key -> tooLarge.add(name + ": " + Terminal.plain(key)));
      }
      if (isStaged && cluster.hasArchive())
        warnings.add(
            name
                + " is not archived yet: keep this file until `moot archive` shows points of all Raft keyspaces");
    }
    services.ifPresent(all -> all.idleRecords(groups()).load(terminal));
    streams.forEach((name, entry) -> finishStreams(name, entry, keepsPositions));
  }

  /**
   * Tells the cluster of the splits of streams, and lets it skip lost positions. It must follow the
   * records, since a skip depends on the last position. It can be repeated.
   */
  private void finishStreams(String name, Manifest.Entry entry, boolean keepsPositions) {
    String former =
        entry.formerPartitions().stream().map(String::valueOf).collect(Collectors.joining(","));
    for (int number = 0; number < entry.partitions().size(); number++) {
      String split =
          "formerPartitions=" + former + "&inherited=" + entry.partitions().get(number).inherited();
      if (!former.isEmpty()) PartitionRestore.renew(cluster, name, number, split);
      if (!keepsPositions) PartitionRestore.renew(cluster, name, number, "positions=new");
    }
  }

  private List<PartitionRestore> partitions(String name) {
    Manifest.Entry entry = keyspaces.get(name);
    Repartitioned sorted = repartitioned.get(name);
    Predicate<BackupRecord> isContent = record -> !pauses.containsKey(name) || isOfEntities(record);
    return IntStream.range(0, sorted == null ? entry.partitions().size() : sorted.partitions())
        .mapToObj(partition ->
            new PartitionRestore(
                cluster,
                name,
                partition,
                entry.kind(),
                () ->
                    sorted == null
                        ? file.records(entry, partition).filter(isContent)
                        : sorted.records(partition),
                isContent,
                record -> pauses.containsKey(name) && isOfStartedApplication(record)))
        .toList();
  }

  /**
   * Returns the ids of the groups that exist now and take steps of sagas, by their ids in the
   * backup.
   */
  private Map<String, String> groups() {
    Map<String, String> groups = new HashMap<>();
    keyspaces.forEach((name, entry) -> {
      if (toCreate.containsKey(name)
          || repartitioned.containsKey(name)
          || entry.kind() != ExportKind.SNAPSHOT) return;
      Iterator<String> ids = cluster.groups(name).iterator();
      entry.partitions().forEach(part -> groups.put(part.group(), ids.next()));
    });
    return groups;
  }
}
