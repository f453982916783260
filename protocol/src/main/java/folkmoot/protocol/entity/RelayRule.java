package folkmoot.protocol.entity;

import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.stream.StreamKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Makes the transactions that move messages from an outbox to the inboxes of another partition.
 *
 * <p>A relay reads the watermark of the target, and then the first page of the outbox. If the page
 * has the message of the watermark, all up to it were copied, and are deleted. Otherwise none of
 * them was: the page is copied, unless the watermark has changed. So a page must never be smaller
 * than in an earlier release.
 *
 * <p>The nonce in the watermark tells a restored outbox from one that was copied.
 */
public interface RelayRule {
  RelayRule STANDARD = new RelayRule() {};

  int PAGE_BYTES = 128 << 10;

  static ScanRange firstPage(int target) {
    return new ScanRange(
        StreamKeys.events(EntityKeys.outbox(target)),
        Optional.empty(),
        EntityLimits.APPENDS,
        PAGE_BYTES);
  }

  /** An outbox uses its numbers again after a restore, so the nonce is part of the watermark. */
  default byte[] watermark(Due last) {
    return new ByteWriter()
        .number(StreamKeys.numberOf(last.key()))
        .bits(last.message().nonce())
        .toBytes();
  }

  /** A replay after a recovery also gives a nonce again, so the time of storing is added. */
  default byte[] timedWatermark(Due last) {
    return new ByteWriter().fixed(watermark(last)).bits(last.atMillis()).toBytes();
  }

  /**
   * Returns the messages of the page that were copied. A stored watermark may be of an earlier
   * release, and lack the time. Taking it for none would deliver its page twice.
   *
   * @param watermark no bytes if there is none
   */
  default List<Due> copied(byte[] watermark, List<Due> page) {
    int count = page.size();
    while (count > 0
        && !Arrays.equals(watermark, watermark(page.get(count - 1)))
        && !Arrays.equals(watermark, timedWatermark(page.get(count - 1)))) count--;
    return page.subList(0, count);
  }

  /** A watermark never expires: a partition may be away for any time. */
  default Step remember(int source, byte[] watermark) {
    return new Step.Put(EntityKeys.watermark(source), watermark);
  }

  default List<Comparison> requiresWatermark(int source, long version) {
    return List.of(
        Comparison.ofVersion(EntityKeys.watermark(source), Comparison.Relation.EQ, version));
  }

  /** Copies a page. The first step sets the watermark. */
  default Transaction copy(int source, long watermarkVersion, List<Due> page) {
    SortedMap<String, List<byte[]>> inboxes = new TreeMap<>();
    for (Due due : page) {
      Step.Append append =
          TurnBuilder.append(EntityKeys.inbox(due.message().to().type()), due.message().encode());
      inboxes.computeIfAbsent(append.key(), first -> new ArrayList<>()).addAll(append.events());
    }
    List<Step> steps = new ArrayList<>(List.of(remember(source, timedWatermark(page.getLast()))));
    inboxes.forEach((inbox, events) -> steps.add(new Step.Append(inbox, events)));
    List<Comparison> comparisons = new ArrayList<>(requiresWatermark(source, watermarkVersion));
    comparisons.add(EntityKeys.notPaused());
    return new Transaction(comparisons, steps, List.of(), 0);
  }

  default Transaction trim(List<Due> copied) {
    return new Transaction(
        List.of(EntityKeys.notPaused(), copied.getLast().isThere()),
        copied.stream().flatMap(due -> due.deletion().stream()).toList(),
        List.of(),
        0);
  }
}
