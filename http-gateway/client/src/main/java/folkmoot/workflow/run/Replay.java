package folkmoot.workflow.run;

import folkmoot.entity.Activity;
import folkmoot.entity.EntityType;
import folkmoot.workflow.HistoryEntry;
import folkmoot.workflow.RunCancelled;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.StepRejected;
import folkmoot.workflow.StepUnknown;
import folkmoot.workflow.WorkflowContext;
import folkmoot.workflow.WorkflowType;
import folkmoot.workflow.run.Entry.Kind;
import folkmoot.workflow.run.Recorder.Unwind;
import folkmoot.workflow.run.Run.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Runs the code of a workflow once against its journal. It changes only a draft. */
final class Replay implements WorkflowContext {
  private static final int MOST_NAME_CHARACTERS = 128;

  private final WorkflowType<?, ?> type;
  private final String id;
  private final Draft draft;
  private final Recorder recorder;
  private final Steps steps;
  private final RunValues values;
  private Branch branch;
  private Throwable lastFailure;

  private Replay(
      WorkflowType<?, ?> type,
      String id,
      Draft draft,
      RunHost.Site site,
      Consumer<String> warnings) {
    this.type = type;
    this.id = id;
    this.draft = draft;
    this.recorder = new Recorder(draft, warnings);
    this.steps = new Steps(type, id, draft, recorder, site);
    this.values = new RunValues(type.runs());
    this.branch = new Branch(draft.origin(), draft.startedMillis());
  }

  /**
   * Returns what the code makes of a run that has not ended. If that is stuck, it is the given
   * draft, without anything that the replay has asked for.
   *
   * @param warnings takes what is wrong with code that still works
   */
  static Draft of(
      WorkflowType<?, ?> type,
      String id,
      Draft arrived,
      RunHost.Site site,
      Consumer<String> warnings) {
    Draft next = arrived.copy();
    if (next.phase == RunInfo.Phase.STUCK)
      next.history.add(Happening.ofRun(HistoryEntry.Kind.RESUMED, Json.NULL, ""));
    next.phase = RunInfo.Phase.RUNNING;
    next.problem = null;
    Optional<Problem> problem = new Replay(type, id, next, site, warnings).play();
    problem.ifPresent(arrived::stick);
    return problem.isPresent() ? arrived : next;
  }

  private Optional<Problem> play() {
    try {
      Runnable outcome = outcome();
      recorder.requireReached("");
      if (recorder.problem().isEmpty()) outcome.run();
    } catch (Unwind _) {
      // The recorder has the problem.
    }
    // Nobody can use this context afterwards.
    var _ = recorder.await();
    return recorder.problem();
  }

  /** Runs the code, and returns what must be done with the draft if the journal fits. */
  private Runnable outcome() {
    try {
      Json result = withUndos(() -> resultOf(type));
      return () -> draft.finish(RunInfo.Phase.COMPLETED, result, null, type.keep());
    } catch (StepRejected rejected) {
      return () -> fail(rejected.reason(), rejected.getMessage());
    } catch (StepUnknown unknown) {
      return () -> fail("step_unknown", String.valueOf(unknown.getMessage()));
    } catch (RunCancelled _) {
      return () -> draft.finish(RunInfo.Phase.CANCELLED, Json.NULL, null, type.keep());
    } catch (Unwind _) {
      return () -> draft.wakeMillis = recorder.goesOnAtOnce() ? draft.nowMillis : nextEndOfWait();
    }
  }

  private <I> Json resultOf(WorkflowType<I, ?> same) {
    I input;
    try {
      input = values.read(draft.input(), same.inputClass());
    } catch (IllegalArgumentException unfit) {
      throw recorder.stick(
          Problem.CHANGED_CODE,
          "",
          type + " cannot read the input of the run. " + unfit.getMessage());
    }
    Object result = same.code().run(this, input);
    return recorder.isClosed()
        ? Json.NULL
        : call(() -> values.write(result, type.resultClass(), "The result"));
  }

  private void fail(String reason, String text) {
    draft.finish(
        RunInfo.Phase.FAILED, Json.NULL, new Problem(reason, "", text, draft.version), type.keep());
  }

  private long nextEndOfWait() {
    return draft.journal.values().stream()
        .filter(entry -> entry.waits() && !entry.kind().isStep() && entry.due() != 0)
        .mapToLong(Entry::due)
        .min()
        .orElse(0);
  }

  /**
   * Runs code of the user. Only the three failures of workflows leave it, beside {@link Unwind}.
   */
  private <T> T guarded(Supplier<T> code) {
    try {
      T result = code.get();
      if (!recorder.isClosed()) return result;
    } catch (Unwind unwind) {
      throw unwind;
    } catch (StepRejected | StepUnknown | RunCancelled failure) {
      if (!recorder.isClosed()) throw failure;
      lastFailure = failure;
    } catch (Throwable bug) {
      if (!recorder.isClosed())
        throw recorder.stick(Problem.CODE_FAILED, branch.nextPath(), describe(bug));
      lastFailure = bug;
    }
    // If a resource waits while a failure leaves its block, Java suppresses the error of that wait.
    if (lastFailure == null
        || Stream.of(lastFailure.getSuppressed()).noneMatch(Unwind.class::isInstance))
      recorder.warn(
          "its code catches the error by which a call waits: catch Exception, not Throwable or Error");
    throw recorder.await();
  }

  private static String describe(Throwable bug) {
    return bug
        + Stream.of(bug.getStackTrace())
            .filter(frame ->
                frame.getModuleName() == null || !frame.getModuleName().startsWith("java."))
            .findFirst()
            .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
            .orElse("");
  }

  /** Runs the code of the run or of a round, and its undos if it fails. */
  private <T> T withUndos(Supplier<T> code) {
    try {
      return guarded(code);
    } catch (StepRejected | StepUnknown | RunCancelled failure) {
      for (Branch.Undo undo : branch.undos.reversed())
        steps.run(branch, Kind.UNDO, undo.activity(), undo.input(), null);
      throw failure;
    }
  }

  /**
   * Does the work of a call. A wrong argument makes the run stuck, and the code cannot catch that.
   */
  private <T> T call(Supplier<T> work) {
    recorder.requireOpen();
    String path = branch.nextPath();
    try {
      return work.get();
    } catch (StepRejected | StepUnknown | RunCancelled failure) {
      lastFailure = failure;
      throw failure;
    } catch (RuntimeException wrong) {
      if (wrong instanceof RunValues.TooLarge) steps.throwIfCancelled(branch);
      String text =
          wrong instanceof IllegalArgumentException
              ? String.valueOf(wrong.getMessage())
              : wrong.toString();
      throw recorder.stick(
          wrong instanceof RunValues.TooLarge ? Problem.TOO_LARGE : Problem.CODE_FAILED,
          path,
          text);
    }
  }

  private void act(Runnable work) {
    call(() -> {
      work.run();
      return null;
    });
  }

  private Json inputOf(Activity<?, ?> activity, Object input) {
    return values.write(input, activity.inputClass(), "The input of the " + activity);
  }

  private static String checked(String name) {
    if (name.isEmpty()
        || name.length() > MOST_NAME_CHARACTERS
        || name.codePoints().anyMatch(Replay::isInvisible))
      throw new IllegalArgumentException(
          "A name has 1 to " + MOST_NAME_CHARACTERS + " characters, and no control characters");
    return name;
  }

  private static boolean isInvisible(int codePoint) {
    return Character.isISOControl(codePoint) || Character.getType(codePoint) == Character.SURROGATE;
  }

  @Override
  public <I, R> R run(Activity<I, R> activity, I input) {
    return call(() -> steps.run(branch, Kind.RUN, activity, inputOf(activity, input), null));
  }

  @Override
  public <I, R> R run(Activity<I, R> activity, I input, Duration deadline) {
    return call(() ->
        steps.run(
            branch,
            Kind.RUN,
            activity,
            inputOf(activity, input),
            Objects.requireNonNull(deadline, "deadline")));
  }

  @Override
  public <I> void onFailure(Activity<I, ?> activity, I input) {
    act(() -> branch.undos.add(new Branch.Undo(activity, inputOf(activity, input))));
  }

  @Override
  public void sleep(String name, Duration time) {
    act(() -> steps.sleep(branch, checked(name), steps.after(time)));
  }

  @Override
  public void sleepUntil(String name, Instant end) {
    act(() -> steps.sleep(branch, checked(name), Steps.millisOf(end)));
  }

  @Override
  public <T> T receive(Class<T> signal) {
    return call(() -> steps.receive(branch, signal, 0).orElseThrow());
  }

  @Override
  public <T> Optional<T> receive(Class<T> signal, Duration timeout) {
    return call(() -> steps.receive(branch, signal, Math.max(1, steps.after(timeout))));
  }

  @Override
  public <I, R> R child(WorkflowType<I, R> target, String targetId, I input) {
    return call(() -> steps.begin(branch, Kind.CHILD, target, targetId, input));
  }

  @Override
  public <I> void start(WorkflowType<I, ?> target, String targetId, I input) {
    act(() -> steps.begin(branch, Kind.START, target, targetId, input));
  }

  @Override
  public <C, R> R ask(EntityType<C, ?, R> target, String targetId, C command) {
    return call(() -> steps.ask(branch, target, targetId, command));
  }

  @Override
  public <C> void send(EntityType<C, ?, ?> target, String targetId, C command) {
    act(() -> steps.send(branch, target, targetId, command));
  }

  /** Returns the recorded entry of a frame, and records it if it is new. */
  private Entry frame(Entry call) {
    return recorder
        .match(call)
        .orElseGet(() -> {
          recorder.admit(call, Json.NULL);
          return draft.put(call);
        });
  }

  /** Runs the code of a branch or a round. Its end is an entry, so that no code can go on there. */
  private <T> T untilEnd(Supplier<T> code) {
    try {
      return code.get();
    } catch (StepRejected | StepUnknown | RunCancelled failure) {
      frame(steps.next(branch, Kind.END, "", 0));
      throw failure;
    }
  }

  @Override
  public <T, R> List<R> parallel(List<T> items, Function<? super T, ? extends R> code) {
    return call(() -> branches(new ArrayList<>(items), code));
  }

  private <T, R> List<R> branches(List<T> items, Function<? super T, ? extends R> code) {
    Branch outer = branch;
    Entry parallel = frame(steps.next(outer, Kind.PARALLEL, "of " + items.size(), 0));
    List<R> results = new ArrayList<>();
    List<RuntimeException> failures = new ArrayList<>();
    boolean waits = false;
    boolean isCancelled = false;
    long endMillis = outer.nowMillis;
    for (int number = 0; number < items.size(); number++) {
      T item = items.get(number);
      branch = outer.fork(parallel, number);
      try {
        results.add(untilEnd(() -> guarded(() -> code.apply(item))));
        frame(steps.next(branch, Kind.END, "", 0));
      } catch (StepRejected | StepUnknown failure) {
        failures.add(failure);
      } catch (RunCancelled _) {
        isCancelled = true;
      } catch (Unwind _) {
        recorder.reopen();
        waits = true;
      }
      endMillis = Math.max(endMillis, branch.nowMillis);
    }
    branch = outer;
    if (waits) throw recorder.await();
    outer.passTime(endMillis);
    // A cancellation comes first, since code that catches a failure would never see it.
    outer.hasSeenCancellation |= isCancelled;
    if (isCancelled) throw new RunCancelled();
    if (!failures.isEmpty()) throw failures.getFirst();
    // Unlike List.copyOf, this takes null.
    return results.stream().toList();
  }

  @Override
  public <S> S loop(
      String name,
      Class<S> stateClass,
      S first,
      Predicate<? super S> goesOn,
      UnaryOperator<S> round) {
    return call(() -> {
      Captures captures = new Captures(name, goesOn, round);
      Json state = stateOf(name, first, stateClass);
      Entry call = steps.next(branch, Kind.LOOP, checked(name), values.hash(state, stateClass));
      Entry loop = frame(call.inNextRound(state, 0));
      while (true) {
        Entry present = loop;
        branch.passTime(present.at());
        branch.hasSeenCancellation |= present.cancelled();
        S before = steps.read(present, () -> values.read(present.value(), stateClass));
        if (present.end() != null) return before;
        loop =
            round(
                present,
                () ->
                    goesOn.test(before)
                        ? Optional.of(endRound(name, round.apply(before), stateClass, captures))
                        : Optional.empty());
      }
    });
  }

  /** A cancellation is thrown here at the latest, since the round is about to drop its undos. */
  private Json endRound(String loop, Object state, Class<?> stateClass, Captures captures) {
    if (recorder.isClosed()) return Json.NULL;
    return call(() -> {
      captures.requireUnchanged();
      steps.throwIfCancelled(branch);
      return stateOf(loop, state, stateClass);
    });
  }

  private Json stateOf(String loop, Object state, Class<?> stateClass) {
    String what = "The state of the loop " + loop;
    if (state == null) throw new IllegalArgumentException(what + " is null");
    return values.write(state, stateClass, what);
  }

  /** Runs the open round of a loop, which returns the next state, or nothing at the end. */
  private Entry round(Entry loop, Supplier<Optional<Json>> code) {
    Branch outer = branch;
    Branch round = outer.roundOf(loop);
    branch = round;
    try {
      Entry next =
          untilEnd(() -> withUndos(code))
              .map(state -> loop.inNextRound(state, round.nowMillis))
              .orElseGet(() ->
                  loop.ended(Entry.End.SUCCEEDED, round.nowMillis, loop.label(), loop.value()));
      return recorder.fold(round.prefix, next.withCancellation(round.hasSeenCancellation));
    } finally {
      branch = outer;
      outer.passTime(round.nowMillis);
      outer.hasSeenCancellation = round.hasSeenCancellation;
    }
  }

  @Override
  public void status(Object value) {
    act(() -> {
      // A replay must not bring an earlier status back.
      if (draft.journal.containsKey(branch.nextPath())) return;
      Class<?> declared =
          type.statusClass()
              .filter(status -> value == null || status.isInstance(value))
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      type + " does not declare the class of this value in status(…)"));
      draft.status = values.write(value, declared, "The status");
      type.indexes().forEach(index -> index.of(values, draft.status));
    });
  }

  @Override
  public boolean since(int version) {
    return call(() -> {
      if (version > draft.version)
        throw new IllegalArgumentException(
            "since(" + version + ") is above the version of " + type);
      Entry next = draft.journal.get(branch.nextPath());
      return next == null || next.version() >= version;
    });
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public Instant now() {
    return Instant.ofEpochMilli(branch.nowMillis);
  }

  @Override
  public RandomGenerator random() {
    return new RunRandom(() -> branch.draw(draft.origin()));
  }
}
