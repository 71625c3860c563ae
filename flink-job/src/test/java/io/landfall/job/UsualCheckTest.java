package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.reading.Check;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsualCheckTest {
    @Test
    void isListedOnlyForFilesWithThreeNeighboursAndAddsNoReason(@TempDir Path scratch) throws Exception {
        try (CorrectedSales sales = new CorrectedSales(scratch, "", true)) {
            sales.send("a.csv", month(1, 10));
            sales.send("b.csv", month(2, 11));
            sales.send("c.csv", month(3, 12));
            sales.send("d.csv", month(4, 10));
            sales.send("e.csv", month(5, 13000));

            assertThat(usual(entry(sales, "c.csv"))).isEmpty();
            assertThat(usual(entry(sales, "d.csv"))).containsExactly(Check.State.HOLDS);
            assertThat(usual(entry(sales, "e.csv"))).containsExactly(Check.State.FAILS);
            assertThat(Unusual.of(entry(sales, "e.csv"))).hasSize(1);
        }
    }

    private static String[] month(int month, int amount) {
        return IntStream.range(10, 22)
                .mapToObj(day -> "%d;2026-0%d-%d;Tver;%d".formatted(100 * month + day, month, day, amount + day))
                .toArray(String[]::new);
    }

    private static LedgerEntry entry(CorrectedSales sales, String name) throws Exception {
        return new Ledger(sales.store())
                .newest(CorrectedSales.DATASET).stream()
                        .filter(entry -> entry.file().name().equals(name))
                        .findFirst()
                        .orElseThrow();
    }

    private static List<Check.State> usual(LedgerEntry entry) {
        return entry.checks().stream()
                .filter(check -> check.kind() == Check.Kind.USUAL)
                .map(Check::state)
                .toList();
    }
}
