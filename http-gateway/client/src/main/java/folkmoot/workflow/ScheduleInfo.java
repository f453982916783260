package folkmoot.workflow;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Describes a schedule.
 *
 * @param type the name of the workflow type whose runs it starts
 * @param next the instant of its next run; it is in the past while runs are overdue
 * @param running the id of the run for whose end it waits
 */
public record ScheduleInfo(
    String name, String cron, ZoneId zone, String type, Instant next, Optional<String> running) {}
