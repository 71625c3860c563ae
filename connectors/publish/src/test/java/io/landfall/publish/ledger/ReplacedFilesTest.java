package io.landfall.publish.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Successor;
import io.landfall.publish.PublishedRowsFixture;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplacedFilesTest extends PublishedRowsFixture {
    private static final FileRef OLD = file("march.csv", 1);
    private static final FileRef ENDED = file("march.csv", 2);
    private static final FileRef FIXED = file("fixed.csv", 1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothFilesChangeInOneTransactionWhicheverEntryIsMetFirst(boolean isEndFirst) throws Exception {
        seal(OLD, rows(OLD, "1 AS n"));
        round();
        recordWrites("files", "wells_north");
        LedgerEntry.Builder end = LedgerEntry.of(UnitRef.of(ENDED), ENDED)
                .replacedBy(new Successor(FIXED, FIXED.key(), ""))
                .time(LedgerEntry.SEALED, SEALED);
        seal(
                UnitRef.of(FIXED),
                List.of(entry(UnitRef.of(FIXED), FIXED, rows(FIXED, "2 AS n")).replaces(List.of(end.build()))));
        if (isEndFirst) {
            seal(UnitRef.of(ENDED), List.of(end));
            Files.setLastModifiedTime(hdfs.resolve(end.build().path()), FileTime.from(SEALED));
        }

        round();

        assertThat(read("SELECT n FROM landfall.wells_north")).containsExactly("2");
        assertThat(
                        read(
                                "SELECT count(*), (SELECT count(DISTINCT transaction) FROM landfall.writes) FROM landfall.files"))
                .containsExactly("2|1");
    }
}
