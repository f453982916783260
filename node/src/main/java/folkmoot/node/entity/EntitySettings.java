package folkmoot.node.entity;

import java.time.Duration;

/**
 * Holds the settings of entities.
 *
 * @param handlerTimeout of the CPU time of one command
 * @param maxBacklog messages in one inbox or outbox, calls of one type, or parked commands of one
 *     entity
 */
public record EntitySettings(Duration handlerTimeout, int maxBacklog) {}
