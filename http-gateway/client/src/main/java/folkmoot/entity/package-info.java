/**
 * Defines entities: the user's own actors, whose state is replicated. A {@link
 * folkmoot.entity.EntityType} has one handler, which turns a state and a command into an {@link
 * folkmoot.entity.Effect}.
 */
package folkmoot.entity;
