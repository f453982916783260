package folkmoot.node.simulation;

import folkmoot.node.archive.ArchiveFiles;
import folkmoot.node.archive.ArchiveTarget;
import folkmoot.node.simulation.machine.Machines;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Keeps an archive in memory. Its clock is always right. */
final class SimulatedTarget implements ArchiveTarget {
  enum Health {
    SOUND,
    HANGING,
    FULL,
    FLAKY
  }

  final SortedMap<String, byte[]> contents = new TreeMap<>();
  final ArchiveFiles files = new ArchiveFiles(this, "cluster");
  Health health = Health.SOUND;
  Consumer<String> onStored = name -> {};
  Consumer<String> onDeleted = name -> {};
  Consumer<String> onListed = name -> {};
  private final Map<String, Listed> listed = new HashMap<>();
  private final Machines.World world;
  private final Random chance;
  private boolean isCalledByNode;

  SimulatedTarget(Machines.World world) {
    this.world = world;
    this.chance = world.lots().of("archive target", 0);
  }

  /** Runs the call of a node later, even if that has died. Only such calls meet faults. */
  void execute(Runnable call) {
    world.after(
        chance.nextInt(health == Health.HANGING ? 500 : 5),
        () -> {
          isCalledByNode = true;
          if (health == Health.HANGING) execute(call);
          else call.run();
          isCalledByNode = false;
        });
  }

  private void mayFail() throws IOException {
    if (isCalledByNode && health == Health.FLAKY && chance.nextInt(6) == 0)
      throw new IOException("no answer");
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    mayFail();
    if (health == Health.FULL) throw new IOException("no space left");
    world.findings().note("the archive gets %s", name);
    byte[] former = contents.put(name, content);
    listed.put(name, new Listed(name, content.length, world.time().nowNanos() / 1_000_000));
    if (former == null) onStored.accept(name);
    else if (!name.contains("/latest/"))
      world.findings().check(Arrays.equals(former, content), "archive: %s has changed", name);
    mayFail();
  }

  @Override
  public void put(String name, Path content, LongConsumer progress) throws IOException {
    put(name, Files.readAllBytes(content));
  }

  @Override
  public InputStream open(String name) throws IOException {
    mayFail();
    if (!contents.containsKey(name)) throw new NoSuchFileException(name);
    return new ByteArrayInputStream(contents.get(name));
  }

  @Override
  public void list(String prefix, Visitor visitor) throws IOException {
    list(prefix, prefix, visitor);
  }

  @Override
  public void list(String prefix, String after, Visitor visitor) throws IOException {
    mayFail();
    List<String> names = new ArrayList<>(contents.subMap(after, prefix + '~').keySet());
    Collections.shuffle(names, chance);
    names.forEach(onListed);
    for (String name : names) visitor.visit(listed.get(name));
  }

  @Override
  public void delete(String name) throws IOException {
    world.findings().note("the archive deletes %s", name);
    if (contents.remove(name) != null) onDeleted.accept(name);
    mayFail();
  }
}
