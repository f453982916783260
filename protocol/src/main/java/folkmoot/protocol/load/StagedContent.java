package folkmoot.protocol.load;

/**
 * Identifies the records of a load.
 *
 * @param load the index of the entry that has opened it, and the version of its keys
 * @param hash the sum of the {@code ContentHash} of each record
 */
public record StagedContent(long load, long records, long hash) {}
