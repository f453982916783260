/**
 * Holds the blocks and the rules of proof of work: records and pure functions, without clock,
 * randomness or disk. The source is Nakamoto, <i>Bitcoin: A Peer-to-Peer Electronic Cash
 * System</i>, 2008. Start at {@link folkmoot.pow.rules.PowRules}.
 */
package folkmoot.pow.rules;
