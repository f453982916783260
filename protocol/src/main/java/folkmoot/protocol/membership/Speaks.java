package folkmoot.protocol.membership;

import com.fasterxml.jackson.annotation.JsonIgnore;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.Release;
import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.wire.WireMessage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * Tells a peer which messages and formats this node understands, and by which key its signatures
 * are verified. A node sends it beside each {@link Hello}.
 *
 * @param diskId of the sender, as in its Hello: a node has another key on another disk
 * @param incarnation of the sender, as in its Hello
 * @param level of messages and formats that the sender allows, see {@link Release}
 * @param release the name of the sender's build
 * @param publicKey of the sender, in hexadecimal: at most 64 bytes, since the catalog keeps it
 * @param httpPort of the sender
 * @param startId see {@link Start#id}
 * @param heard the latest start that the sender has heard at the address of the receiver
 * @param plugins the strategies that plug-ins add to the sender
 * @param entities the versions of its types of entities, by their names; 0 for one whose workers
 *     are stuck
 * @param hold is present if the sender holds the format
 * @param entityDetails of its types of entities, by their names
 * @param avoidsLeading is true if the sender has the setting {@code avoid-leading}, or is sick
 * @param repair says whose place the sender offers to take
 * @param disk says how much room the sender has
 * @param fitnessRank says how fit the sender is to lead, see {@link Fitness#rank}
 * @param withoutTokens is present if the sender has an access file, and names the members that it
 *     has heard without one
 */
public record Speaks(
    String diskId,
    long incarnation,
    int level,
    String release,
    Optional<String> publicKey,
    Optional<Integer> httpPort,
    Optional<Long> startId,
    Optional<Start> heard,
    Optional<List<String>> plugins,
    Optional<SortedMap<String, Integer>> entities,
    Optional<Hold> hold,
    Optional<SortedMap<String, TypeDetails>> entityDetails,
    Optional<Boolean> avoidsLeading,
    Optional<RepairOffer> repair,
    Optional<DiskUse> disk,
    Optional<Integer> fitnessRank,
    Optional<List<String>> withoutTokens)
    implements WireMessage {
  /** The channel on which a node expects it. */
  public static final String CHANNEL = "speaks";

  private static final Pattern PUBLIC_KEY = Pattern.compile("([0-9a-f]{2}){1,64}");

  /**
   * The sender has the setting {@code max-format}. It lowers {@link Speaks#level}, too.
   *
   * @param knownLevel the level of the sender's release
   */
  public record Hold(int maxFormat, int knownLevel) {
    /** Returns the highest level that the sender allows. It cannot forbid what is in use. */
    public int allowedLevel(int formatInUse) {
      return Math.min(knownLevel, Math.max(maxFormat, formatInUse));
    }
  }

  /**
   * @throws IllegalArgumentException if the public key is malformed
   */
  public Speaks {
    if (publicKey.isPresent() && !PUBLIC_KEY.matcher(publicKey.get()).matches())
      throw new IllegalArgumentException("a public key that is not 1 to 64 bytes in hexadecimal");
  }

  /** Returns the start of the sender. */
  public Start start() {
    return new Start(diskId, incarnation, startId);
  }

  public Speaks withHeard(Optional<Start> ofReceiver) {
    return new Speaks(
        diskId,
        incarnation,
        level,
        release,
        publicKey,
        httpPort,
        startId,
        ofReceiver,
        plugins,
        entities,
        hold,
        entityDetails,
        avoidsLeading,
        repair,
        disk,
        fitnessRank,
        withoutTokens);
  }

  /** Returns this as a node says it that holds the format. */
  public Speaks holding(Hold held, int formatInUse) {
    return new Speaks(
        diskId,
        incarnation,
        held.allowedLevel(formatInUse),
        release,
        publicKey,
        httpPort,
        startId,
        heard,
        plugins,
        entities,
        Optional.of(held),
        entityDetails,
        avoidsLeading,
        repair,
        disk,
        fitnessRank,
        withoutTokens);
  }

  public Speaks withDisk(DiskUse use) {
    return new Speaks(
        diskId,
        incarnation,
        level,
        release,
        publicKey,
        httpPort,
        startId,
        heard,
        plugins,
        entities,
        hold,
        entityDetails,
        avoidsLeading,
        repair,
        Optional.of(use),
        fitnessRank,
        withoutTokens);
  }

  /** Returns this with the fitness of the sender. */
  public Speaks withFitness(Fitness fitness) {
    return new Speaks(
        diskId,
        incarnation,
        level,
        release,
        publicKey,
        httpPort,
        startId,
        heard,
        plugins,
        entities,
        hold,
        entityDetails,
        Optional.of(fitness != Fitness.WELL),
        repair,
        disk,
        Optional.of(fitness.rank()),
        withoutTokens);
  }

  /** Returns this as a node says it that has an access file, while these members have none. */
  public Speaks withTokens(List<String> others) {
    return new Speaks(
        diskId,
        incarnation,
        level,
        release,
        publicKey,
        httpPort,
        startId,
        heard,
        plugins,
        entities,
        hold,
        entityDetails,
        avoidsLeading,
        repair,
        disk,
        fitnessRank,
        Optional.of(others));
  }

  /** Returns how fit the sender is to lead, as far as its release says that. */
  public Fitness fitness() {
    if (disk.filter(DiskUse::full).isPresent()) return Fitness.UNABLE;
    return fitnessRank
        .map(Fitness::ofRank)
        .orElse(avoidsLeading.orElse(false) ? Fitness.AVOIDING : Fitness.WELL);
  }

  /** Returns the level of the messages that the sender reads. A hold does not lower it. */
  public int knownLevel() {
    return hold.map(Hold::knownLevel).orElse(level);
  }

  @Override
  @JsonIgnore
  public String channel() {
    return CHANNEL;
  }
}
