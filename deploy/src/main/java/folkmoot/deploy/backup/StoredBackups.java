package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.archive.ArchiveFiles;
import folkmoot.node.archive.ArchiveReader;
import folkmoot.node.archive.ArchiveTarget;
import folkmoot.protocol.pbft.Hash;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the scheduled backups of one cluster in an archive. The number in a name orders them, and
 * the time only labels them, so one wrong clock spoils no later backup.
 */
public final class StoredBackups {
  private static final Pattern NAME = Pattern.compile("(\\d{9})-(\\d{8}T[\\d.]+Z)(-gaps)?\\.zip");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** An empty file with this ending stands beside each backup, and so shows its loss. */
  private static final String STORED = ".stored";

  /** An empty file with this ending marks a backup from the time of a fork that has ended. */
  private static final String OF_FORK = ".fork";

  /** A point that is older than a backup by more than this shows that the points had stopped. */
  private static final Duration LONGEST_LAG = Duration.ofMinutes(3);

  /**
   * Describes a backup, with the time at which it began.
   *
   * @param isOfFork a copy of the cluster may have stored it
   */
  public record Stored(
      ArchiveTarget.Listed file, int number, Instant time, boolean hasGaps, boolean isOfFork) {
    /** Tells whether it has all data of the right cluster. */
    public boolean isWhole() {
      return !hasGaps && !isOfFork && !isMissing();
    }

    public boolean isMissing() {
      return file.bytes() < 0;
    }
  }

  private final ArchiveTarget target;
  private final String clusterId;
  private final String prefix;
  private final Terminal terminal;

  public StoredBackups(OpenArchive archive, String clusterId, Terminal terminal) {
    if (!clusterId.matches(OpenArchive.CLUSTER_ID))
      throw Failure.unavailable("the node belongs to no cluster yet");
    this.target = archive.target;
    this.clusterId = clusterId;
    this.prefix = clusterId + "/backups/";
    this.terminal = terminal;
  }

  /** Returns the newest first. Files with other names are left alone. */
  public List<Stored> list() {
    SortedMap<String, Stored> all = new TreeMap<>(Comparator.reverseOrder());
    Set<String> names = new HashSet<>();
    OpenArchive.asking(() ->
        target.list(
            prefix,
            file -> {
              names.add(file.name());
              add(file, all);
            }));
    return all.values().stream()
        .map(one ->
            new Stored(
                one.file(),
                one.number(),
                one.time(),
                one.hasGaps(),
                names.contains(one.file().name() + OF_FORK)))
        .toList();
  }

  private void add(ArchiveTarget.Listed file, SortedMap<String, Stored> all) {
    parse(file).ifPresent(one -> all.put(file.name(), one));
    if (!file.name().endsWith(STORED)) return;
    String name = file.name().substring(0, file.name().length() - STORED.length());
    parse(new ArchiveTarget.Listed(name, -1, file.modifiedMillis()))
        .ifPresent(missing -> all.putIfAbsent(name, missing));
  }

  private Optional<Stored> parse(ArchiveTarget.Listed file) {
    Matcher name = NAME.matcher(file.name().substring(prefix.length()));
    if (!name.matches()) return Optional.empty();
    try {
      Instant time = TIME.parse(name.group(2), Instant::from);
      int number = Integer.parseInt(name.group(1));
      return Optional.of(
          new Stored(file, number, time, name.group(3) != null, /* isOfFork= */ false));
    } catch (DateTimeParseException foreign) {
      return Optional.empty();
    }
  }

  /** Stores a backup, reads it back, and returns its name. */
  public String store(Path file, Manifest manifest) throws IOException {
    int number = list().stream().mapToInt(Stored::number).max().orElse(0) + 1;
    String time = TIME.format(Instant.parse(manifest.createdAt()));
    String gaps = manifest.gaps().isEmpty() ? "" : "-gaps";
    String name = String.format(Locale.ROOT, "%s%09d-%s%s.zip", prefix, number, time, gaps);
    long bytes = Files.size(file);
    OpenArchive.asking(() ->
        target.put(
            name,
            file,
            done -> terminal.progress("storing " + name, ((bytes - done) >> 20) + " MiB to go")));
    try {
      copy(name, bytes, OutputStream.nullOutputStream());
    } catch (Failure failure) {
      // It must not count as the newest backup without gaps.
      if (failure.exitCode() == ExitCode.VIOLATION) OpenArchive.asking(() -> target.delete(name));
      throw failure;
    }
    OpenArchive.asking(() -> target.put(name + STORED, new byte[0]));
    return name;
  }

  /**
   * Says why the backups of a copy of the cluster may be here, if they may. Damage among the points
   * must not keep anybody from the backups.
   */
  public Optional<String> signOfFork() {
    try {
      return ArchiveReader.isForked(new ArchiveFiles(target, clusterId))
          ? Optional.of("the archive is forked (see `moot archive --end-fork`)")
          : Optional.empty();
    } catch (ArchiveFiles.Damaged | ArchiveFiles.NewerFormat unread) {
      return Optional.of("the archive may be forked (" + Terminal.plain(unread.getMessage()) + ")");
    } catch (IOException failed) {
      throw OpenArchive.failure(failed);
    }
  }

  /** Marks the backups since a time as those of a fork, and returns them. */
  public List<Stored> markFork(Instant began) {
    List<Stored> since = list().stream().filter(one -> !one.time().isBefore(began)).toList();
    for (Stored one : since)
      if (!one.isOfFork())
        OpenArchive.asking(() -> target.put(one.file().name() + OF_FORK, new byte[0]));
    return since;
  }

  private Optional<Stored> lastWhole(Optional<Instant> upTo) {
    return list().stream()
        .filter(one -> one.isWhole() && !one.time().isAfter(upTo.orElse(Instant.MAX)))
        .findFirst();
  }

  /** Returns the last whole backup up to a time, if that is much newer than a point. */
  public Optional<Stored> newerThan(Instant point, Optional<Instant> upTo) {
    return lastWhole(upTo).filter(one -> one.time().isAfter(point.plus(LONGEST_LAG)));
  }

  /** Deletes what is too old by its name and also by the target's clock, and returns the names. */
  public List<String> deleteExpired(String newName, Duration keep) {
    List<Stored> all =
        list().stream().dropWhile(one -> !one.file().name().equals(newName)).toList();
    Stored spared = all.stream().filter(Stored::isWhole).findFirst().orElse(null);
    List<String> deleted = new ArrayList<>();
    for (Stored one : all) {
      long byName = Duration.between(one.time(), all.get(0).time()).abs().toMillis();
      long byTarget = all.get(0).file().modifiedMillis() - one.file().modifiedMillis();
      if (one.equals(spared) || Math.min(byName, byTarget) <= keep.toMillis()) continue;
      OpenArchive.asking(() -> target.delete(one.file().name() + STORED));
      OpenArchive.asking(() -> target.delete(one.file().name()));
      if (one.isOfFork()) OpenArchive.asking(() -> target.delete(one.file().name() + OF_FORK));
      deleted.add(one.file().name());
    }
    return deleted;
  }

  /** Fetches the last backup that began up to a time. In a fork, only the user can choose one. */
  public Manifest fetch(Optional<Instant> upTo, Path into, List<String> warnings)
      throws IOException {
    Instant limit = upTo.orElse(Instant.MAX);
    Stored last =
        list().stream()
            .filter(one -> !one.time().isAfter(limit))
            .findFirst()
            .orElseThrow(() -> OpenArchive.nothing("stored backup", upTo));
    Optional<String> fork = last.isOfFork() ? Optional.of("the archive was forked") : signOfFork();
    if (fork.isPresent()) {
      String doubt =
          fork.get()
              + ", so the backup of "
              + last.time()
              + " may be that of a copy of the cluster";
      if (upTo.isEmpty())
        throw Failure.usage(
            doubt
                + ": choose a backup with --at, from the times that `moot archive TARGET --stored` lists");
      warnings.add(doubt);
    }
    Instant stored = Instant.ofEpochMilli(last.file().modifiedMillis());
    if (stored.isAfter(limit))
      warnings.add(
          "the backup was stored at " + stored + ", so it may have writes from after " + limit);
    if (last.hasGaps())
      lastWhole(upTo)
          .ifPresent(whole -> warnings.add("the last backup without gaps is --at " + whole.time()));
    return fetch(last, into);
  }

  /** Fetches a backup, and checks all its records. */
  public Manifest fetch(Stored backup, Path into) throws IOException {
    String name = backup.file().name();
    try (FileOutputStream out = new FileOutputStream(into.toFile())) {
      copy(name, backup.file().bytes(), out);
      out.getFD().sync();
    }
    try (BackupFile file = BackupFile.open(into, name)) {
      if (file.manifest().createdAt().equals(backup.time().toString())) return file.manifest();
      throw Failure.of(ExitCode.VIOLATION, name + " was replaced by a backup of another time");
    }
  }

  private void copy(String name, long bytes, OutputStream out) {
    MessageDigest digest = Hash.sha256();
    try (InputStream in = target.open(name)) {
      for (long left = bytes - Checksum.BYTES; left > 0; left -= 1 << 20) {
        terminal.progress("reading " + name, (left >> 20) + " MiB to go");
        byte[] block = in.readNBytes((int) Math.min(left, 1 << 20));
        digest.update(block);
        out.write(block);
      }
      byte[] rest = in.readNBytes(Checksum.BYTES + 1);
      if (!new String(rest, UTF_8).equals(HexFormat.of().formatHex(digest.digest())))
        throw Failure.of(ExitCode.VIOLATION, name + " is damaged or cut short");
      out.write(rest);
    } catch (IOException failed) {
      throw OpenArchive.failure(failed);
    }
  }
}
