package folkmoot.pow.rules;

import java.util.Optional;

/** Collects the decisions of the protocol, so that a test can replace one with a broken one. */
public record PowRules(
    DifficultyRule difficulty,
    ValidityRule validity,
    ForkRule fork,
    ReturnRule returns,
    OnceRule once,
    ConfirmationRule confirmation,
    RivalRule rival) {

  public static PowRules standard() {
    return new PowRules(
        DifficultyRule.movingAverage(),
        ValidityRule.PROVEN_CHILD,
        ForkRule.MOST_WORK,
        ReturnRule.ALL,
        OnceRule.UNLESS_IN_CHAIN,
        ConfirmationRule.DEPTH,
        RivalRule.ALL_WITHOUT_BLOCK);
  }

  /** Decides whether a block may follow its parent, given the difficulty that is due (§4). */
  public interface ValidityRule {
    /** Each field that the miner does not choose is as this member would have set it. */
    ValidityRule PROVEN_CHILD =
        (block, parent, difficulty) -> {
          Header header = block.header();
          Header due = Block.candidate(parent, difficulty, block.writes()).header();
          return header.equals(due.attempt(header.millis(), header.nonce())) && header.hasProof();
        };

    boolean isValid(Block block, Header parent, long difficulty);
  }

  /** Decides whether a member leaves its chain for another one (§5). */
  public interface ForkRule {
    /** Work counts, and length does not. Of two equal chains a member keeps the first. */
    ForkRule MOST_WORK = (other, tip) -> other.work() > tip.work();

    boolean prefers(Header other, Header tip);
  }

  /** Decides whether a write returns to the pool when its block leaves the chain. */
  public interface ReturnRule {
    ReturnRule ALL = write -> true;

    boolean returnsToPool(Write write);
  }

  /** Decides whether a write is still to be mined and applied. */
  public interface OnceRule {
    OnceRule UNLESS_IN_CHAIN = last -> last.map(Position::isUndone).orElse(true);

    boolean isPending(Optional<Position> last);
  }

  /** Counts the confirmations of a write. */
  public interface ConfirmationRule {
    /** Its own block is the first confirmation. */
    ConfirmationRule DEPTH =
        (position, tipHeight) -> position.isUndone() ? 0 : tipHeight - position.height() + 1;

    long confirmations(Position position, long tipHeight);
  }

  /** Estimates the share of all mining power that works against a block. */
  public interface RivalRule {
    /** A member that has not shown the block in its chain may be mining behind a partition. */
    RivalRule ALL_WITHOUT_BLOCK = Math::max;

    double share(double assumed, double withoutBlock);
  }
}
