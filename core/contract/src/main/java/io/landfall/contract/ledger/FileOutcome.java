package io.landfall.contract.ledger;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.reading.Question;
import java.time.Instant;
import java.util.Optional;

/**
 * What became of one generation of a file, such as "march.csv is sealed with 120 rows": the view of a {@link LedgerEntry} for code
 * that does not read the file or its rows. The history says whether these rows still count.
 */
public interface FileOutcome {
    FileRef file();

    String sha256();

    LedgerEntry.Status status();

    RowCounts rows();

    Optional<LedgerEntry.Failure> failure();

    Optional<Question> question();

    Instant arrivedAt();

    Instant sealedAt();
}
