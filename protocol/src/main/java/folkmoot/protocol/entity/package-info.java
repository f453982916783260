/**
 * Defines how entities are stored, and the transactions that change them.
 *
 * <p>The log has the effects of commands, never the commands. A {@link
 * folkmoot.protocol.entity.TurnBuilder turn} commits only if the entity is as its handler saw it,
 * and if none of its inputs was taken before. So two hosts of one entity do no harm. This package
 * has no messages.
 */
package folkmoot.protocol.entity;
