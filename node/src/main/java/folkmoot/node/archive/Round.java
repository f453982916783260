package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.hold.Cut;
import folkmoot.gateway.hold.CutId;
import folkmoot.node.catalog.CatalogCodec;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Polls;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.token.Point;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds an index in each partition such that no keyspace has half of anything, copies the logs up
 * to them, and stores the point.
 */
final class Round {
  sealed interface Command extends Archiver.Command {}

  private record CatalogRead(Answer answer) implements Command {}

  private record PartitionRead(Part part, Answer answer, AsyncLoop<?> loop) implements Command {}

  private record CutEnded(String keyspace, Cut.Thaws thaws, AsyncLoop<?> loop) implements Command {}

  private record CatalogReadAgain(Catalog first, long sentMillis, long sentNanos, Answer answer)
      implements Command {}

  record Dependencies(
      Tracks tracks, PointWriter points, CutPaces cuts, LogCopy.Dependencies logs) {}

  private static final int KEYSPACES_AT_ONCE = 8;
  private static final int PARTITIONS_AT_ONCE = 32;
  private static final Operation READ_CROSSING =
      new Operation.Scan(
          ExportRequest.first(0).with(ExportRequest.Purpose.CROSSING).asScan(), ReadLevel.STRONG);

  /** Holds what this round has found out about a partition. */
  static final class Part {
    final Track track;

    /** These nodes may have its log. */
    final Collection<String> nodeIds;

    /** Only an image that was open before the reads is sure not to be ahead of them. */
    final Optional<ArchivedPartition.Image> newImage;

    final List<Point> seen = new ArrayList<>();
    String nodeId = "";
    long index;
    long crossingIndex;
    long cutIndex;
    boolean isCopied;

    Part(Track track, Collection<String> nodeIds) {
      this.nodeIds = nodeIds;
      this.track = track;
      this.cutIndex = track.cutIndex;
      this.newImage = track.next.map(ArchivedPartition::image);
    }

    boolean hasStoredNewImage() {
      return newImage.filter(image -> image.parts() > 0).isPresent();
    }
  }

  private final ArchiverContext context;
  private final Archive.Dependencies node;
  private final Tracks tracks;
  private final Dependencies dependencies;
  private final Consumer<String> then;
  private final Map<String, List<Part>> parts = new TreeMap<>();

  /** Has the partitions that were split, and on which their children still build. */
  private final List<Part> parents = new ArrayList<>();

  /** Says why each of these keyspaces has no point. */
  private final SortedMap<String, String> failures = new TreeMap<>();

  private List<Keyspace> keyspaces = List.of();
  private long servicesIndex;

  /** {@code then} gets the problem, which is empty if there is a point of all keyspaces. */
  Round(ArchiverContext context, Dependencies dependencies, Consumer<String> then) {
    this.context = context;
    this.node = context.node();
    this.tracks = dependencies.tracks();
    this.dependencies = dependencies;
    this.then = then;
  }

  void start() {
    readCatalog(Archive.READ_CATALOG, CatalogRead::new);
  }

  void handle(Command command) {
    switch (command) {
      case CatalogRead read -> withCatalog(read.answer(), this::begin);
      case PartitionRead read -> onPartitionRead(read);
      case CutEnded ended -> onCutEnded(ended);
      case CatalogReadAgain read -> withCatalog(read.answer(), later -> copy(read, later));
    }
  }

  private void readCatalog(Operation read, Function<Answer, Archiver.Command> reply) {
    node.store().submit(Keyspace.SYSTEM, read, poll(), context.replyAs(reply));
  }

  private RequestOptions poll() {
    return RequestOptions.of(context.timeout(), true, Polls.TRACE);
  }

  /** An archiver that sees a later term has been replaced, and so stores nothing more. */
  private void withCatalog(Answer answer, Consumer<Catalog> next) {
    if (context.isOfOwnTerm(answer))
      next.accept(
          CatalogCodec.decode(((ClientReply.Found) answer.clientReply().orElseThrow()).value()));
    else then.accept("the catalog cannot be read");
  }

  private static Set<String> groupsOf(Catalog catalog) {
    return catalog.groups().stream().map(Keyspace.Group::id).collect(Collectors.toSet());
  }

  private void begin(Catalog catalog) {
    keyspaces = catalog.keyspaces().values().stream().filter(ArchivePoint::covers).toList();
    parents.clear();
    for (Ancestor parent : tracks.update(keyspaces, groupsOf(catalog)))
      parents.add(partOf(parent, catalog));
    List<Keyspace> unread = unread();
    parts
        .keySet()
        .retainAll(
            keyspaces.stream().filter(each -> !unread.contains(each)).map(Keyspace::name).toList());
    failures.keySet().retainAll(parts.keySet());
    for (Keyspace keyspace : unread)
      parts.put(keyspace.name(), keyspace.groups().stream().map(this::partOf).toList());
    AsyncLoop.forEach(
        context,
        List.of(0, 1, 2),
        1,
        (stage, stages) -> readStage(unread, stage, stages),
        () -> readServicesAgain(unread, () -> readCatalogAgain(catalog)));
  }

  private void readCatalogAgain(Catalog first) {
    long millis = node.clock().wallMillis();
    long nanos = node.clock().nanos();
    readCatalog(
        Archive.READ_CATALOG_AGAIN, answer -> new CatalogReadAgain(first, millis, nanos, answer));
  }

  /**
   * Returns the keyspaces that are new or were split since this round has read the catalog, and all
   * that must be read after them. The others keep their reads, since a cut may have been costly.
   */
  private List<Keyspace> unread() {
    int firstStage =
        keyspaces.stream()
            .filter(this::hasOtherGroups)
            .mapToInt(node.rule()::stageOf)
            .min()
            .orElse(Integer.MAX_VALUE);
    return keyspaces.stream()
        .filter(keyspace ->
            hasOtherGroups(keyspace)
                || node.rule().readsAgain(node.rule().stageOf(keyspace), firstStage))
        .toList();
  }

  private boolean hasOtherGroups(Keyspace keyspace) {
    return !parts.getOrDefault(keyspace.name(), List.of()).stream()
        .map(part -> part.track.group)
        .toList()
        .equals(keyspace.groups().stream().map(Keyspace.Group::id).toList());
  }

  private Part partOf(Keyspace.Group group) {
    return new Part(tracks.of(group.id()), group.nodes());
  }

  /** The children of a parent were founded on its nodes, so those are asked first. */
  private Part partOf(Ancestor parent, Catalog catalog) {
    Set<String> nodeIds = new LinkedHashSet<>();
    Keyspace.Group heir = catalog.heirOf(parent.group()).flatMap(catalog::group).orElseThrow();
    heir.founders().forEach(founder -> nodeIds.add(founder.nodeId()));
    nodeIds.addAll(new TreeSet<>(node.members().get()));
    nodeIds.retainAll(node.members().get());
    Part part = new Part(tracks.of(parent.group()), nodeIds);
    part.seen.add(Tracks.sealOf(parent));
    part.index = parent.seal().index();
    return part;
  }

  private void readStage(List<Keyspace> unread, int stage, AsyncLoop<?> stages) {
    AsyncLoop.forEach(
        context,
        unread.stream().filter(keyspace -> node.rule().stageOf(keyspace) == stage).toList(),
        KEYSPACES_AT_ONCE,
        (keyspace, loop) ->
            AsyncLoop.forEach(
                context,
                parts.get(keyspace.name()),
                PARTITIONS_AT_ONCE,
                this::read,
                () -> cutIfNeeded(keyspace, loop)),
        stages::endStep);
  }

  private void readServicesAgain(List<Keyspace> unread, Runnable next) {
    List<Part> services = parts.getOrDefault(Keyspace.SERVICES, List.of());
    if (unread.stream().anyMatch(keyspace -> keyspace.name().equals(Keyspace.SERVICES)))
      servicesIndex = services.get(0).index;
    AsyncLoop.forEach(context, services, 1, this::read, next);
  }

  private void read(Part part, AsyncLoop<?> loop) {
    node.store()
        .submit(
            part.track.group,
            READ_CROSSING,
            part.track.hasFailedRead ? RequestOptions.of(context.timeout()) : poll(),
            context.replyAs(answer -> new PartitionRead(part, answer, loop)));
  }

  private void onPartitionRead(PartitionRead read) {
    Part part = read.part();
    Optional<ExportPage> crossing = CutId.page(read.answer());
    part.track.hasFailedRead = crossing.isEmpty();
    if (crossing.isPresent())
      onRead(
          part,
          (ClientReply.Page) read.answer().clientReply().orElseThrow(),
          crossing.get().index());
    else fail(part, "cannot be read: it lacks a majority, or is being split");
    read.loop().endStep();
  }

  private void onRead(Part part, ClientReply.Page page, long crossingIndex) {
    part.seen.add(page.seen());
    part.index = page.seen().index();
    part.nodeId = page.served().nodeId();
    part.crossingIndex = crossingIndex;
    part.track.readIndex = part.index;
    if (part.track.restorable.isEmpty() && !part.hasStoredNewImage())
      fail(part, "waits for an image");
  }

  private void fail(Part part, String cause) {
    failures.putIfAbsent(Keyspace.nameOf(part.track.group), part.track.group + " " + cause);
  }

  private void cutIfNeeded(Keyspace keyspace, AsyncLoop<?> loop) {
    List<Part> all = parts.get(keyspace.name());
    boolean isNeeded =
        all.size() > 1
            && all.stream()
                .anyMatch(part -> node.rule().needsCut(part.crossingIndex, part.cutIndex));
    if (isNeeded && keyspace.splits().isSwitching())
      failures.put(keyspace.name(), "it is being split");
    if (isNeeded && dependencies.cuts.rests(keyspace.name()))
      failures.putIfAbsent(keyspace.name(), "its last cut has paused the writes for long");
    if (!isNeeded || failures.containsKey(keyspace.name())) loop.endStep();
    else
      Cut.withoutSnapshots(
          node.store(),
          keyspace,
          context.timeout(),
          dependencies.cuts.limitOf(keyspace.name()),
          context.replyAs(thaws -> new CutEnded(keyspace.name(), thaws, loop)));
  }

  private void onCutEnded(CutEnded ended) {
    String keyspace = ended.keyspace();
    Cut.Thaws thaws = ended.thaws();
    context.archive().pausedNanos.add(thaws.pause().toNanos());
    dependencies.cuts.onCut(keyspace, thaws);
    if (thaws.replies().isEmpty())
      failures.put(keyspace, "its cut has failed, since a partition is slow or its disk is full");
    for (int partition = 0; partition < thaws.replies().size(); partition++) {
      Part part = parts.get(keyspace).get(partition);
      part.seen.add(thaws.replies().get(partition).at());
      part.index = thaws.replies().get(partition).version();
      part.cutIndex = part.index;
    }
    ended.loop().endStep();
  }

  /** A keyspace that was created during the reads may have the other half of a saga. */
  private void copy(CatalogReadAgain read, Catalog catalog) {
    long nanos = node.clock().nanos();
    // The point is dated after its reads, also if the time was set back during the last one.
    long millis =
        Math.max(
            node.clock().wallMillis(),
            read.sentMillis() + Math.ceilDiv(nanos - read.sentNanos(), 1_000_000));
    List<Part> all = Stream.concat(parents.stream(), allParts().stream()).toList();
    if (!groupsOf(read.first()).equals(groupsOf(catalog))) begin(catalog);
    else
      new LogCopy(context, dependencies.logs, all, () -> store(catalog, millis, nanos)).advance();
  }

  private List<Part> allParts() {
    return parts.values().stream().flatMap(List::stream).toList();
  }

  private void store(Catalog catalog, long timeMillis, long nanos) {
    for (Part part : allParts())
      if (!tracks.isCurrent(part.track)) fail(part, "waits for an image");
      else if (!part.isCopied) fail(part, "has no copy that sends its entries");
      else if (part.hasStoredNewImage()) {
        part.track.restorable = part.track.next;
        part.track.next = Optional.empty();
      }
    // A parent may have broken meanwhile, and a child may have taken over its image.
    Set<String> needed =
        tracks.update(keyspaces, groupsOf(catalog)).stream()
            .map(Ancestor::group)
            .collect(Collectors.toSet());
    for (Part part : allParts())
      if (!tracks.isCurrent(part.track)) fail(part, "waits for an image");
    for (Part parent : parents)
      if (needed.contains(parent.track.group) && !node.rule().hasParent(parent.isCopied))
        fail(parent, "was split, and no node sends its last entries");
    List<String> whole =
        parts.keySet().stream().filter(name -> !failures.containsKey(name)).toList();
    for (String name : whole) parts.get(name).forEach(part -> part.track.cutIndex = part.cutIndex);
    String problem =
        failures.isEmpty()
            ? ""
            : failures.firstKey() + " has no point, because " + failures.get(failures.firstKey());
    dependencies.points.store(
        new PointWriter.Reads(catalog, whole, servicesIndex, timeMillis, nanos),
        ofWriter -> then.accept(problem.isEmpty() ? ofWriter : problem));
  }
}
