package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Judges the progress of splits, moves and repairs, while the clients work and a slow disk stays
 * slow. Once the faults have ended, each must advance within 30 s, and end within a fixed time.
 */
final class ProgressJudge {
  static final Duration MOST_STALL = Duration.ofSeconds(30);
  static final Duration MOST_RUNNING = Duration.ofMinutes(3);
  static final Duration MOST_WAITING = Duration.ofMinutes(10);

  /** Says what is demanded of a job. */
  enum State {
    /** It must advance by itself. */
    RUNNING,
    /** It may wait for its turn, so it is enough that any other job advances. */
    WAITING,
    /** It lacks something that the manual demands, such as a majority. */
    EXCUSED
  }

  /**
   * Describes a split, a move or a repair that has not ended.
   *
   * @param marks by their names. The job advances when one passes its best value, so a step that is
   *     undone and repeated does not count
   * @param details are printed with a violation
   */
  record Job(String name, State state, Map<String, Long> marks, Object details) {}

  private static final class Course {
    private final Map<String, Long> best = new HashMap<>();
    private State state = State.EXCUSED;
    private long beganNanos;
    private long advancedNanos;

    boolean advances(Map<String, Long> marks) {
      boolean advances = false;
      for (Map.Entry<String, Long> mark : marks.entrySet()) {
        if (mark.getValue() <= best.getOrDefault(mark.getKey(), Long.MIN_VALUE)) continue;
        best.put(mark.getKey(), mark.getValue());
        advances = true;
      }
      return advances;
    }
  }

  private final ViolationLog log;
  private final Map<String, Course> courses = new HashMap<>();
  private long anyAdvancedNanos;

  ProgressJudge(ViolationLog log) {
    this.log = log;
  }

  /**
   * Compares the open jobs with those of the last call.
   *
   * @param isCalm is true once the usual faults have ended. The fixed time counts from then on
   * @param hasFault is true if there was a fault since the last call. That may undo any progress
   */
  void look(List<Job> jobs, boolean isCalm, boolean hasFault) {
    long now = log.nowNanos();
    if (courses.keySet().retainAll(jobs.stream().map(Job::name).toList())) anyAdvancedNanos = now;
    for (Job job : jobs) {
      Course course = courses.computeIfAbsent(job.name(), name -> new Course());
      boolean begins = !isCalm || job.state() != course.state;
      course.state = job.state();
      if (begins) course.beganNanos = now;
      if (begins || hasFault) course.best.clear();
      if (course.advances(job.marks()) || begins || hasFault) {
        course.advancedNanos = now;
        anyAdvancedNanos = now;
      }
    }
    for (Job job : jobs)
      if (job.state() != State.EXCUSED && log.none()) judge(job, courses.get(job.name()));
  }

  private void judge(Job job, Course course) {
    boolean waits = job.state() == State.WAITING;
    log.check(
        since(waits ? anyAdvancedNanos : course.advancedNanos).compareTo(MOST_STALL) <= 0,
        "progress: %s has not advanced for %s s: %s",
        job.name(),
        MOST_STALL.toSeconds(),
        job.details());
    Duration most = waits ? MOST_WAITING : MOST_RUNNING;
    log.check(
        since(course.beganNanos).compareTo(most) <= 0,
        "progress: %s has not ended within %s s: %s",
        job.name(),
        most.toSeconds(),
        job.details());
  }

  private Duration since(long nanos) {
    return Duration.ofNanos(log.nowNanos() - nanos);
  }
}
