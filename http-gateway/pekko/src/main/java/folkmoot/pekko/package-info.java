/**
 * Gives Pekko applications a journal, a snapshot store, durable state, queries and a lease on
 * Folkmoot. {@code docs/pekko.md} has the set-up.
 */
package folkmoot.pekko;
