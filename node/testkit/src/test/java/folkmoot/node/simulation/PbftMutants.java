package folkmoot.node.simulation;

import folkmoot.protocol.pbft.BatchTimeRule;
import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.CertificateRule;
import folkmoot.protocol.pbft.CheckpointRule;
import folkmoot.protocol.pbft.CommittedRule;
import folkmoot.protocol.pbft.CorruptLogRule;
import folkmoot.protocol.pbft.DurabilityRule;
import folkmoot.protocol.pbft.DurabilityRule.Revealed;
import folkmoot.protocol.pbft.ExchangeRule;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.LogStartRule;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.NewViewRule;
import folkmoot.protocol.pbft.PbftLimits;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.ViewChange;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.pbft.PrePrepareRule;
import folkmoot.protocol.pbft.PreparedRule;
import folkmoot.protocol.pbft.PrimaryRestartRule;
import folkmoot.protocol.pbft.ReplyRule;
import folkmoot.protocol.pbft.RequestRule;
import folkmoot.protocol.pbft.RetransmissionRule;
import folkmoot.protocol.pbft.StateTransferRule;
import folkmoot.protocol.pbft.SuspicionRule;
import folkmoot.protocol.pbft.TimeoutRule;
import folkmoot.protocol.pbft.WatermarkRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rules of PBFT, each time with one broken as others have broken it. The sections are those of
 * Castro and Liskov 1999.
 */
final class PbftMutants {
  /**
   * One of them.
   *
   * @param mistake what is done wrong
   */
  record PbftMutant(String mistake, PbftRules rules) {
    @Override
    public String toString() {
      return "PBFT " + mistake;
    }
  }

  private static final PbftRules PAPER = PbftRules.paper();

  private PbftMutants() {}

  private static PbftMutant of(String mistake, Object rule) {
    return new PbftMutant(mistake, PAPER.with(rule));
  }

  static PbftMutant ofStateTransfers() {
    return of(
        "§4.6: the first state that is offered is taken over",
        (StateTransferRule) (members, offering) -> true);
  }

  static List<PbftMutant> all() {
    return List.of(
        of("§4.2: a later proposal replaces the one that was accepted", proposals(true, false)),
        of("§4.2: the digest of a proposal is believed", proposals(false, true)),
        of(
            "§4.2: one vote fewer than a quorum prepares",
            (PreparedRule)
                (members, view, signers) ->
                    signers.size() >= members.quorum() - 1
                        && signers.contains(members.primary(view))),
        of(
            "§4.2: one vote fewer than a quorum commits",
            (CommittedRule) (members, signers) -> signers.size() >= members.quorum() - 1),
        of("§4.2: a prepared batch is executed", (CommittedRule) (members, signers) -> true),
        of("§4.2: PREPARE is sent before the batch is durable", hasty(Revealed.PREPARE::equals)),
        of("§4.2: COMMIT is sent before the proof is durable", hasty(Revealed.COMMIT::equals)),
        of("§4.4: VIEW-CHANGE is sent before it is durable", hasty(Revealed.VIEW_CHANGE::equals)),
        of("§4.4: a new view is begun before it is durable", hasty(Revealed.NEW_VIEW::equals)),
        of("§4.2: a primary proposes before its view is durable", hasty(Revealed.PROPOSAL::equals)),
        of("§4.3: CHECKPOINT is sent before it is durable", hasty(Revealed.CHECKPOINT::equals)),
        of("§4.4: what waited for the disk is sent in a view that was left", sentLate()),
        of(
            "§4.2: a primary goes on after a restart",
            (PrimaryRestartRule) enteredInThisLife -> true),
        of("§4.4: proofs of earlier views are forgotten", proofs(false, false, true)),
        of("§4.4: the proof of the lowest view is kept", proofs(true, true, true)),
        of("§4.4: the proofs in a VIEW-CHANGE are believed", proofs(true, false, false)),
        of("§4.4: backups believe the batches of a NEW-VIEW", newView(false, true, false, false)),
        of("§4.4: a NEW-VIEW needs f + 1 VIEW-CHANGEs", newView(true, false, false, false)),
        of("§4.4: the batch of the lowest view is chosen", newView(false, false, true, false)),
        of("§4.4: a gap in a NEW-VIEW gets no null batch", newView(false, false, false, true)),
        of("§4.2: any time is taken from a primary", (BatchTimeRule) (batch, own, chosen) -> true),
        of(
            "§4.4: the clock judges the batches of a NEW-VIEW again",
            (BatchTimeRule)
                (batch, own, chosen) -> BatchTimeRule.near().accepts(batch, own, false)),
        of("§4.2: any number is taken from a primary", window(true, false)),
        of("§4.2: a primary uses the whole window", window(false, true)),
        of("§4.4: NEW-VIEW is sent once", (RetransmissionRule) () -> false),
        of(
            "§4.5.2: a member leaves a view alone",
            (SuspicionRule) (members, suspecting, self) -> self),
        of(
            "§4.3: f + 1 members make a checkpoint stable",
            (CheckpointRule) (members, signers) -> signers >= members.oneCorrect()),
        of(
            "§4.3: a member that has lost a part of its log goes on",
            (CorruptLogRule) (stable, begun, view, lostView) -> true),
        of("§4.1: the first reply is believed", (ReplyRule) (members, agreeing) -> true),
        of(
            "a client may freeze its group",
            (RequestRule)
                (client, request) ->
                    RequestRule.strict()
                        .objection(client, request)
                        .filter(why -> !why.contains("holds keys"))),
        of("§4.1: any request is executed", (RequestRule) (client, request) -> Optional.empty()));
  }

  /** Returns the mutant that only a network brings out which stays slow. */
  static PbftMutant ofSlowNetworks() {
    return of("§4.5.2: a member waits for a short time, which does not double", impatient());
  }

  /** Returns the mutants that only a restart brings out, after the start of a log has moved. */
  static List<PbftMutant> ofLogStarts() {
    return List.of(
        of(
            "§4.3: the start of the log passes batches that are not flushed",
            new LogStartRule() {
              @Override
              public boolean mayBeginAt(long lastKeptThen, long firstKeptNow) {
                return true;
              }
            }),
        of("§4.3: a restatement lacks the view", restatingNo(LogRecord.ViewEntered.class)),
        of(
            "§4.3: a restatement lacks the accepted proposals",
            restatingNo(LogRecord.Accepted.class)));
  }

  private static LogStartRule restatingNo(Class<? extends LogRecord> kind) {
    return new LogStartRule() {
      @Override
      public boolean restates(LogRecord record) {
        return !kind.isInstance(record) && LogStartRule.STRICT.restates(record);
      }
    };
  }

  /** Returns the mutants that only an exchange of members brings out. */
  static List<PbftMutant> ofExchanges() {
    return List.of(
        of(
            "exchange: a joining node votes",
            new ExchangeRule() {
              @Override
              public boolean votes(Members members, String self) {
                return true;
              }
            }),
        of(
            "exchange: the group stops for a node that has not caught up",
            new ExchangeRule() {
              @Override
              public boolean hasCaughtUp(long executed, long stable) {
                return true;
              }
            }),
        of(
            "exchange: a stop sign is accepted without the catalog",
            new ExchangeRule() {
              @Override
              public boolean mayStop(boolean isDecided, long sequence) {
                return sequence > 1;
              }
            }),
        of(
            "exchange: execution goes on after the stop sign",
            new ExchangeRule() {
              @Override
              public boolean stopsAt(Hash digest) {
                return false;
              }
            }),
        of(
            "exchange: STOPPED is sent before the state is flushed",
            new ExchangeRule() {
              @Override
              public boolean hasStored(long last, long flushed) {
                return true;
              }
            }),
        of(
            "exchange: f + 1 members with the last state end an epoch",
            new ExchangeRule() {
              @Override
              public boolean isHandedOver(Members next, int stored) {
                return stored >= next.oneCorrect();
              }
            }),
        of(
            "exchange: an epoch begins without a checkpoint",
            new ExchangeRule() {
              @Override
              public boolean hasBegun(long epoch, long stable) {
                return true;
              }
            }),
        of(
            "exchange: an old catalog takes a member back to a former epoch",
            new ExchangeRule() {
              @Override
              public boolean mayRun(long ofCatalog, long ofLog) {
                return true;
              }
            }));
  }

  private static PrePrepareRule proposals(boolean replaced, boolean believed) {
    PrePrepareRule paper = PrePrepareRule.paper();
    return new PrePrepareRule() {
      @Override
      public Hash digest(Hash claimed, byte[] batch) {
        return believed ? claimed : paper.digest(claimed, batch);
      }

      @Override
      public boolean accepts(Optional<Hash> accepted, Hash proposed) {
        return replaced || paper.accepts(accepted, proposed);
      }
    };
  }

  private static DurabilityRule hasty(Predicate<Revealed> what) {
    return durability(what, false);
  }

  private static DurabilityRule sentLate() {
    return durability(what -> false, true);
  }

  private static DurabilityRule durability(Predicate<Revealed> hasty, boolean late) {
    DurabilityRule strict = DurabilityRule.strict();
    return new DurabilityRule() {
      @Override
      public boolean waits(Revealed what) {
        return !hasty.test(what);
      }

      @Override
      public boolean isStillSent(long ofView, long view, boolean entered) {
        return late || strict.isStillSent(ofView, view, entered);
      }
    };
  }

  private static CertificateRule proofs(boolean outlives, boolean lowest, boolean verified) {
    CertificateRule paper = CertificateRule.paper();
    return new CertificateRule() {
      @Override
      public Certificate<Prepare> keep(Certificate<Prepare> known, Certificate<Prepare> next) {
        return lowest ? known : paper.keep(known, next);
      }

      @Override
      public boolean outlivesView() {
        return outlives;
      }

      @Override
      public boolean isVerified() {
        return verified;
      }
    };
  }

  private static NewViewRule newView(boolean few, boolean believed, boolean lowest, boolean gaps) {
    NewViewRule paper = NewViewRule.paper();
    return new NewViewRule() {
      @Override
      public int needed(Members members) {
        return few ? members.oneCorrect() : members.quorum();
      }

      @Override
      public List<Prepare> choose(long view, List<ViewChange> viewChanges) {
        if (!lowest) {
          List<Prepare> chosen = new ArrayList<>(paper.choose(view, viewChanges));
          if (gaps) chosen.removeIf(each -> each.digest().equals(Hash.ZERO));
          return chosen;
        }
        List<Prepare> chosen = new ArrayList<>();
        for (Prepare each : paper.choose(view, viewChanges)) {
          Prepare first =
              viewChanges.stream()
                  .flatMap(change -> change.prepared().stream())
                  .map(Certificate::message)
                  .filter(proof -> proof.sequence() == each.sequence())
                  .min((one, other) -> Long.compare(one.view(), other.view()))
                  .orElse(each);
          chosen.add(new Prepare(view, each.sequence(), first.digest()));
        }
        return chosen;
      }

      @Override
      public boolean isRight(List<Prepare> own, List<Prepare> proposed) {
        return believed || paper.isRight(own, proposed);
      }
    };
  }

  private static TimeoutRule impatient() {
    return new TimeoutRule() {
      @Override
      public Duration patience(int failedViews) {
        return Duration.ofMillis(20);
      }

      @Override
      public boolean runs(boolean entered) {
        return TimeoutRule.doubling().runs(entered);
      }
    };
  }

  private static WatermarkRule window(boolean endless, boolean whole) {
    WatermarkRule paper = WatermarkRule.paper();
    return new WatermarkRule() {
      @Override
      public boolean accepts(long stable, long sequence) {
        return endless ? sequence > stable : paper.accepts(stable, sequence);
      }

      @Override
      public long last(long stable) {
        return whole ? stable + PbftLimits.WINDOW : paper.last(stable);
      }
    };
  }
}
