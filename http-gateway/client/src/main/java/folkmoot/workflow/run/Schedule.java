package folkmoot.workflow.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import folkmoot.entity.Answer;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.workflow.ScheduleInfo;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Is the state of the entity that starts the runs of one schedule, one after the other. It is no
 * workflow itself, so that a change shows at once, also while a run is open.
 *
 * @param cron null if there is no such schedule, though its last run may still be open
 * @param next the instant of the next run, in milliseconds since 1970
 * @param running the id of the open run, or null
 * @param ticket of that run
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Schedule(
    String cron, String zone, String type, long next, String running, long ticket) {
  /** Lists its commands. */
  public sealed interface Command
      permits SetSchedule,
          RemoveSchedule,
          RunCommand.Answered,
          RunCommand.ChildEnded,
          RunCommand.Wake {}

  /** Creates or changes a schedule. An equal one changes nothing, so it keeps its overdue runs. */
  public record SetSchedule(String cron, String zone, String type) implements Command {}

  public record RemoveSchedule() implements Command {}

  public static final String TYPE_NAME = "folkmoot-schedule";

  private static final Schedule NONE = new Schedule(null, null, null, 0, null, 0);

  public static final EntityType<Command, Schedule, Void> TYPE =
      EntityType.of(TYPE_NAME, Command.class, Schedule.class, Void.class, NONE, Schedule::handle)
          .internal(RunCommand.Answered.class, RunCommand.ChildEnded.class, RunCommand.Wake.class)
          .expect("entity_deleted", "entity_erased");

  /** The id of a run adds an instant to the name, and has at most 128 bytes. */
  private static final int MOST_NAME_BYTES = 100;

  /** Describes it, unless it was removed. */
  public Optional<ScheduleInfo> info(String name) {
    return Optional.ofNullable(cron)
        .map(_ ->
            new ScheduleInfo(
                name,
                cron,
                ZoneId.of(zone),
                type,
                Instant.ofEpochMilli(next),
                Optional.ofNullable(running)));
  }

  private static Effect<Schedule, Void> handle(
      EntityContext<Command> context, Schedule before, Command command) {
    try {
      Schedule told =
          switch (command) {
            case SetSchedule set -> before.set(set, context);
            case RemoveSchedule _ ->
                new Schedule(null, null, null, 0, before.running, before.ticket);
            case RunCommand.Answered answered ->
                answered.ticket() == before.ticket ? before.started(context) : before;
            case RunCommand.ChildEnded ended ->
                ended.ticket() == before.ticket ? before.idle() : before;
            case RunCommand.Wake _ -> before;
          };
      Schedule after = told.startIfDue(context);
      RunHandler.setTimer(context, after.running == null ? after.next : 0);
      return after.equals(NONE) ? Effect.delete(null) : Effect.persist(after, null);
    } catch (RunRefusal refusal) {
      return refusal.effect();
    }
  }

  private Schedule set(SetSchedule set, EntityContext<Command> context) {
    try {
      if (context.id().getBytes(UTF_8).length > MOST_NAME_BYTES)
        throw new IllegalArgumentException(
            "The name of a schedule has at most " + MOST_NAME_BYTES + " bytes");
      if (set.cron() == null
          || set.zone() == null
          || set.type() == null
          || !set.type().matches("[a-z0-9-]{1,64}"))
        throw new IllegalArgumentException(
            "A schedule has a cron expression, a zone, and the name of a workflow type");
      if (set.equals(new SetSchedule(cron, zone, type))) return this;
      long first = new Cron(set.cron(), set.zone()).after(context.now()).toEpochMilli();
      return new Schedule(set.cron(), set.zone(), set.type(), first, running, ticket);
    } catch (IllegalArgumentException wrong) {
      throw new RunRefusal(RunRefusal.Reason.INVALID_SCHEDULE, wrong.getMessage());
    }
  }

  /** A run that somebody else has started for this instant stands for that of the schedule. */
  private Schedule started(EntityContext<Command> context) {
    Answer answer = context.answer();
    if (answer.kind() == Answer.Kind.SUCCEEDED) return this;
    if (!answer.reason().equals(RunRefusal.Reason.RUN_EXISTS.code()))
      ((RunHost) context).noteDropped("scheduled_run_refused");
    return idle();
  }

  private Schedule idle() {
    return new Schedule(cron, zone, type, next, null, 0);
  }

  private Schedule startIfDue(EntityContext<Command> context) {
    if (cron == null || running != null || next > context.now().toEpochMilli()) return this;
    Instant due = Instant.ofEpochMilli(next);
    String id = context.id() + "-" + due;
    Hash key = Hash.of(TYPE_NAME, type, id);
    RunCommand start =
        new RunCommand.StartChild(
            RunValues.plain(due), new Run.Parent(TYPE_NAME, context.id(), key.high()));
    ((RunHost) context)
        .request(
            Request.Message.of(
                key,
                Request.Target.ofAnyVersion(type, id),
                start,
                Optional.of(new RunCommand.Answered(key.high()))));
    return new Schedule(
        cron, zone, type, new Cron(cron, zone).after(due).toEpochMilli(), id, key.high());
  }
}
