package io.landfall.job.landing.copy;

import io.landfall.contract.ledger.RawCopy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The untouched copies of a unit's files while it lands.
 *
 * @param files what was read, in the claim's order
 * @param single where the copy of a unit of one can be read until it has its place
 * @param keeper gives the copies their place
 */
public record RawCopies(List<CopiedFile> files, Optional<RawCopy> single, Keeper keeper) {
    /** Gives copies that are complete their place on HDFS. */
    public interface Keeper {
        /** Keeps the copies of these files, by their keys, and drops the others. */
        Map<String, RawCopy> keep(Set<String> files) throws IOException;
    }
}
