package folkmoot.gateway.routes.entities;

import folkmoot.protocol.entity.StepList;

/**
 * Has what a client needs to migrate a state as its host would.
 *
 * @param hadIndex true if the type has ever had an index in the keyspace
 * @param steps the migrations that its hosts have had
 */
public record TypeHistory(boolean hadIndex, StepList steps) {}
