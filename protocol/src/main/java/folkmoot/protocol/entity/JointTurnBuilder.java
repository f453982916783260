package folkmoot.protocol.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Joins the turns of several entities and the receipts of their bundles in one transaction, within
 * the limits of one turn.
 */
public final class JointTurnBuilder {
  /** What a receipt takes without its answers, at most. */
  private static final int RECEIPT_BYTES = 320;

  /** What an answer takes beside its JSON, at most. */
  private static final int ANSWER_BYTES = 8;

  /**
   * What is to be committed.
   *
   * @param answers of the first bundles, as {@link CommandBundle#encode} writes them. Further
   *     bundles are not in the transaction
   */
  public record Built(List<Turn> turns, List<byte[]> answers, Transaction transaction) {}

  private final EntityRules rules;
  private final List<AskedBundle> bundles;
  private final Function<EntityId, Optional<Turn.Basis>> bases;
  private final Function<EntityId, String> streamTo;
  private final Map<EntityId, Optional<TurnBuilder>> turns = new LinkedHashMap<>();
  private final List<List<CommandBundle.Answer>> answers = new ArrayList<>();
  private int spareBytes;
  private int spareEvents = EntityLimits.APPENDS;

  /**
   * Begins a turn.
   *
   * @param bases gives nothing for an entity that cannot take part
   */
  public JointTurnBuilder(
      EntityRules rules,
      List<AskedBundle> bundles,
      Function<EntityId, Optional<Turn.Basis>> bases,
      Function<EntityId, String> streamTo) {
    this.rules = rules;
    this.bundles = bundles;
    this.bases = bases;
    this.streamTo = streamTo;
    spareBytes = EntityLimits.TURN_BYTES - TurnBuilder.SPARE_BYTES - bundles.size() * RECEIPT_BYTES;
    bundles.forEach(bundle -> answers.add(new ArrayList<>()));
  }

  /** Returns the record of an entity after the commands so far, if it can take part. */
  public Optional<StoredEntity> present(EntityId entity) {
    return turns
        .computeIfAbsent(
            entity,
            first -> bases.apply(first).map(basis -> new TurnBuilder(rules, basis, streamTo)))
        .map(TurnBuilder::present);
  }

  /** A further bundle would probably lose some of its commands. */
  public boolean isHalfFull() {
    return spareBytes < EntityLimits.TURN_BYTES / 2 || spareEvents < EntityLimits.APPENDS / 2;
  }

  /** Adds a command of the bundle with this index. Returns false if there is no room for it. */
  public boolean add(int bundle, AskedBundle.Entry command, Effects effects) {
    TurnBuilder turn = turns.get(command.entity()).orElseThrow();
    int bytes = spareBytes - effects.json().length - ANSWER_BYTES;
    int bytesBefore = turn.size();
    int eventsBefore = turn.events();
    if (!turn.addOfBundle(command.input(), effects, bytes, spareEvents)) return false;
    spareBytes = bytes - (turn.size() - bytesBefore);
    spareEvents -= turn.events() - eventsBefore;
    answers
        .get(bundle)
        .add(new CommandBundle.Answer(command.position(), effects.status(), effects.json()));
    return true;
  }

  /** Ends the turn, with receipts for so many bundles. Later ones must have no command in it. */
  public Built build(int decided) {
    List<Turn> built = new ArrayList<>();
    List<Comparison> comparisons = new ArrayList<>(List.of(EntityKeys.notPaused()));
    List<Step> steps = new ArrayList<>();
    SortedMap<String, List<byte[]>> appends = new TreeMap<>();
    for (Optional<TurnBuilder> builder : turns.values()) {
      if (builder.isEmpty() || builder.get().isEmpty()) continue;
      Turn.Basis basis = builder.get().basis();
      Turn turn = builder.get().build();
      if (built.isEmpty())
        comparisons.addAll(rules.index().requiresList(basis.entity().type(), basis.listVersion()));
      comparisons.addAll(rules.bundle().requiresRecord(rules.turn(), basis));
      for (Step step : turn.transaction().then()) {
        if (step instanceof Step.Append append)
          appends.computeIfAbsent(append.key(), first -> new ArrayList<>()).addAll(append.events());
        else steps.add(step);
      }
      built.add(turn);
    }
    appends.forEach((stream, events) -> steps.add(new Step.Append(stream, events)));
    List<byte[]> encoded = new ArrayList<>();
    Optional<TimeWindow> window = Optional.empty();
    for (int index = 0; index < decided; index++) {
      Asked whole = bundles.get(index).whole();
      encoded.add(CommandBundle.encode(answers.get(index)));
      comparisons.addAll(rules.bundle().requiresNoReceipt(whole));
      window = TimeWindow.both(window, rules.bundle().window(rules.turn(), whole));
      Receipt receipt =
          new Receipt(whole.request(), Receipt.REPLIED, encoded.get(index), Optional.empty());
      if (rules.bundle().keepsReceipt(answers.get(index).size()))
        steps.add(new Step.PutFor(whole.key(), receipt.encode(), whole.rememberMillis()));
    }
    return new Built(built, encoded, new Transaction(comparisons, steps, List.of(), 0, window));
  }
}
