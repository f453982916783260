package folkmoot.node.pbft;

import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.DurabilityRule.Revealed;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.NewViewRule;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.NewView;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.ViewChange;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.SignedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replaces a primary that does not do its work (Castro and Liskov 1999, §4.4): it decides when the
 * replica leaves its view, and begins the next one with what may be committed already.
 */
final class ViewChanger {
  /** Is told what becomes of the view. */
  interface Listener {
    /** Nothing of the former view is sent or accepted any more. */
    void left();

    /** The replica is in a new view, with the batches that it has accepted in it. */
    void entered();

    /** Others should learn at once where this replica is. */
    void statusChanged();
  }

  private final ReplicaParts parts;
  private final PeerStatuses peers;
  private final Listener listener;

  /** The latest VIEW-CHANGE of each member. */
  private final SortedMap<String, Signed<ViewChange>> received = new TreeMap<>();

  private boolean suspects;
  private int failedViews;

  /** Since when a quorum waits for the NEW-VIEW; 0 while there is none. */
  private long waitingSince;

  /** Since when the primary of this view owes the stop sign. */
  private OptionalLong endingSince = OptionalLong.empty();

  ViewChanger(ReplicaParts parts, PeerStatuses peers, Listener listener) {
    this.parts = parts;
    this.peers = peers;
    this.listener = listener;
  }

  /** Whether this replica wants to leave its view. */
  boolean suspects() {
    return suspects;
  }

  /** The group makes progress: its primaries have time again. */
  void progressed() {
    failedViews = 0;
  }

  /**
   * Time has passed.
   *
   * @param isExcused the primary is not to blame if nothing is executed here
   */
  void look(boolean isExcused) {
    long now = parts.clock().nanos();
    long patience = parts.rules().timeout().patience(failedViews).toNanos();
    boolean entered = parts.promises().entered();
    if (!entered) {
      long view = parts.promises().view();
      boolean isQuorum =
          peers.membersInViews(seen -> seen >= view).size() + 1 >= parts.members().quorum();
      if (!isQuorum) waitingSince = 0;
      else if (waitingSince == 0) waitingSince = now;
      else if (now - waitingSince > patience) suspect();
    }
    boolean runs = parts.rules().timeout().runs(entered) && !isExcused;
    if (!runs || !parts.roster().isEnding()) endingSince = OptionalLong.empty();
    else if (endingSince.isEmpty()) endingSince = OptionalLong.of(now);
    long waited = Math.max(parts.requests().oldestNanos(now), now - endingSince.orElse(now));
    if (runs && waited > patience) suspect();
  }

  /** The process of a node has ended. */
  void peerDown(String nodeId) {
    if (parts.promises().entered() && isPrimary(nodeId, parts.promises().view())) suspect();
  }

  private boolean isPrimary(String nodeId, long view) {
    return parts.members().primary(view).equals(nodeId);
  }

  private void suspect() {
    if (suspects || !parts.isMember()) return;
    suspects = true;
    listener.statusChanged();
    consider();
  }

  /** Leaves the view if enough members want that or have done it. */
  void consider() {
    Members members = parts.members();
    long view = parts.promises().view();
    int later = peers.membersInViews(seen -> seen > view).size();
    if (later >= members.oneCorrect()) {
      leave(peers.lowestAfter(view).orElseThrow());
      return;
    }
    int against = peers.against(view).size() + (suspects ? 1 : 0);
    if (parts.rules().suspicion().leaves(members, against, suspects)) leave(view + 1);
  }

  /** The primary has said that it proposes nothing more, or was convicted. */
  void giveUp(long view) {
    if (view == parts.promises().view()) leave(view + 1);
  }

  private void leave(long next) {
    parts.log().info("{}: leaves view {} for {}", parts.group(), parts.promises().view(), next);
    failedViews++;
    suspects = false;
    waitingSince = 0;
    parts.journal().append(new LogRecord.ViewLeft(next));
    listener.left();
    announceWhenDurable();
    listener.statusChanged();
  }

  /** Sends the VIEW-CHANGE; after a restart, too. */
  void announceWhenDurable() {
    long view = parts.promises().view();
    parts
        .journal()
        .whenDurable(
            Revealed.VIEW_CHANGE,
            () -> {
              if (parts.promises().view() == view && !parts.promises().entered()) announce();
            });
  }

  private void announce() {
    Promises promises = parts.promises();
    Signed<ViewChange> own =
        parts
            .signer()
            .sign(new ViewChange(promises.view(), promises.stableProof(), promises.prepared()));
    received.put(parts.self(), own);
    parts.signer().send(parts.all(), own, SignedMessage.NOTHING);
    begin();
  }

  /** The VIEW-CHANGE of this replica, while it waits for a NEW-VIEW. */
  Optional<Signed<ViewChange>> own() {
    return Optional.ofNullable(received.get(parts.self()))
        .filter(own -> own.message().view() == parts.promises().view())
        .filter(own -> !parts.promises().entered());
  }

  void resigned(String signer, PbftMessage.Resign resign) {
    if (isPrimary(signer, resign.view())) giveUp(resign.view());
  }

  /** A member has left the views before this one. */
  void changed(Signed<ViewChange> change) {
    long view = change.message().view();
    peers.seenIn(change.signer(), view);
    Signed<ViewChange> known = received.get(change.signer());
    if (known == null || known.message().view() < view) received.put(change.signer(), change);
    consider();
    begin();
  }

  /** Begins the view, if this replica is its primary and enough members have come. */
  private void begin() {
    long view = parts.promises().view();
    if (own().isEmpty() || !parts.isPrimary()) return;
    List<Signed<ViewChange>> changes =
        received.values().stream().filter(each -> each.message().view() == view).toList();
    if (changes.size() < parts.rules().newView().needed(parts.members())) return;
    List<Signed<Prepare>> prepares = new ArrayList<>();
    for (Prepare prepare : choose(view, changes)) prepares.add(parts.signer().sign(prepare));
    Signed<NewView> begun = parts.signer().sign(new NewView(view, changes, prepares));
    enter(begun);
    parts
        .journal()
        .whenDurable(
            Revealed.NEW_VIEW,
            () -> {
              if (parts.isIn(view)) parts.signer().send(parts.all(), begun, SignedMessage.NOTHING);
            });
  }

  private List<Prepare> choose(long view, List<Signed<ViewChange>> changes) {
    return parts.rules().newView().choose(view, changes.stream().map(Signed::message).toList());
  }

  /** The primary of a view begins it. */
  void begun(Signed<NewView> begun) {
    NewView newView = begun.message();
    Promises promises = parts.promises();
    boolean isNews =
        newView.view() > promises.view()
            || newView.view() == promises.view() && !promises.entered();
    if (!isNews) return;
    List<Prepare> proposed = newView.prepares().stream().map(Signed::message).toList();
    List<Prepare> own = choose(newView.view(), newView.viewChanges());
    if (parts.rules().newView().isRight(own, proposed) && areInTime(proposed)) {
      enter(begun);
    } else {
      parts.log().warn("{}: {} begins a view wrongly", parts.group(), begun.signer());
      parts.observer().refused(begun.signer());
      if (newView.view() == promises.view()) suspect();
    }
  }

  private boolean areInTime(List<Prepare> chosen) {
    long now = parts.clock().wallMillis();
    return chosen.stream()
        .flatMap(each -> parts.promises().batch(each.sequence(), each.digest()).stream())
        .map(MessageCodec::decodeBatch)
        .allMatch(batch -> parts.rules().batchTime().accepts(batch.timeMillis(), now, true));
  }

  private void enter(Signed<NewView> begun) {
    NewView newView = begun.message();
    List<LogRecord> records = new ArrayList<>();
    stable(newView)
        .filter(proof -> proof.message().sequence() > parts.promises().stable())
        .ifPresent(proof -> records.add(new LogRecord.Stable(proof)));
    records.add(new LogRecord.ViewEntered(newView.view(), Optional.of(begun)));
    parts.journal().append(records.toArray(LogRecord[]::new));
    suspects = false;
    waitingSince = 0;
    endingSince = OptionalLong.empty();
    parts.requests().newPrimary(parts.clock().nanos());
    parts.log().info("{}: enters view {}", parts.group(), newView.view());
    listener.entered();
    listener.statusChanged();
  }

  private static Optional<Certificate<Checkpoint>> stable(NewView newView) {
    List<ViewChange> changes = newView.viewChanges().stream().map(Signed::message).toList();
    long latest = NewViewRule.stable(changes);
    return changes.stream()
        .filter(change -> change.stableSequence() == latest)
        .findFirst()
        .flatMap(ViewChange::stable);
  }
}
