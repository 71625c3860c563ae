package io.landfall.job.landing.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PutBackTest {
    @TempDir
    Path root;

    private int generation(String name, int modified, int settled, boolean closes) throws IOException {
        Hdfs hdfs = Hdfs.connect(Hdfs.scratchRoot(root));
        Claim claim = new ClaimFiles(hdfs)
                .claim(
                        "notes",
                        List.of(new SettledFile(
                                "notes",
                                "0".repeat(64),
                                name,
                                5,
                                Instant.ofEpochSecond(modified),
                                Instant.ofEpochSecond(settled),
                                Optional.empty(),
                                List.of())))
                .get(0);
        ClaimedFile file = claim.files().get(0);
        if (closes && !hdfs.exists(Layout.ledger(claim.unit()))) {
            hdfs.write(
                    Layout.ledger(claim.unit()),
                    Ledger.lines(List.of(LedgerEntry.of(claim.unit(), file.file())
                            .version(file.bytes(), file.modified())
                            .time(LedgerEntry.ARRIVED, file.arrivedAt())
                            .build())));
            hdfs.delete(Layout.claim(claim.unit()));
        }
        return file.file().generation();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEarlierVersionIsANewGenerationButNoReplayIs(boolean closes) throws IOException {
        for (int replay = 0; replay < 2; replay++) {
            assertThat(generation("a.csv", 1, 10, closes)).isEqualTo(1);
            assertThat(generation("a.csv", 1, 15, closes))
                    .as("found again after a restart")
                    .isEqualTo(1);
            assertThat(generation("a.csv", 2, 20, closes)).isEqualTo(2);
            assertThat(generation("a.csv", 1, 30, closes)).isEqualTo(3);
            assertThat(generation("a.csv", 2, 40, closes)).isEqualTo(4);
            assertThat(generation("a.csv", 2, 50, closes))
                    .as("found again after a restart")
                    .isEqualTo(4);
        }
    }

    @Test
    void twoSpellingsInOneFolderDoNotTakeTurns() throws IOException {
        for (int scan = 10; scan <= 20; scan += 10) {
            assertThat(generation("ма\u0439.csv", 1, scan, true)).isEqualTo(1);
            assertThat(generation("маи\u0306.csv", 2, scan + 1, true)).isEqualTo(2);
        }
    }
}
