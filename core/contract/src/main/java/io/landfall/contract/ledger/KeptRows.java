package io.landfall.contract.ledger;

import java.time.Instant;

/**
 * From when on the rows of a dataset are kept. It only moves forward, and is written before anything is removed.
 *
 * @param since rows that were sealed before don't count
 */
public record KeptRows(Instant since) {}
