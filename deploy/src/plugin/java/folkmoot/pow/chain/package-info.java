/**
 * Keeps the blocks of one group on disk, with the state that the best chain leads to. It has no
 * actors. Start at {@link folkmoot.pow.chain.Chain}.
 */
package folkmoot.pow.chain;
