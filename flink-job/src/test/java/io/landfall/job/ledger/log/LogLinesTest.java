package io.landfall.job.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogLinesTest {
    @Test
    void namesEachFileOfALargeUnitOnce() {
        List<String> names = IntStream.range(10, 35).mapToObj(n -> n + ".csv").toList();

        List<String> lines =
                LogLines.of(names.stream().map(name -> entry(name).build()).toList());

        assertThat(lines).hasSize(3);
        names.forEach(name -> assertThat(lines.toString()).containsOnlyOnce(name + " (0 of 0 rows stored)"));
    }

    @Test
    void quotesNoCellOfAFailedFile() {
        LedgerEntry.Failure failure = new LedgerEntry.Failure("sealing", "rules", Message.text("'4711' is no date"));

        assertThat(LogLines.of(List.of(entry("a.csv").failed(failure).build()))).containsExactly("a.csv (failed)");
    }

    private static LedgerEntry.Builder entry(String name) {
        FileRef file = new FileRef("sales", FileRef.idOf("sales", name), 1, name);
        return LedgerEntry.of(UnitRef.of(file), file).version(3, Instant.EPOCH).content(Optional.empty(), "00");
    }
}
