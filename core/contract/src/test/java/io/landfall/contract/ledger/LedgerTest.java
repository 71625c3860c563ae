package io.landfall.contract.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final UnitRef MANY = new UnitRef("days", "u0123456789abcdef");

    private final Map<String, byte[]> files = new HashMap<>();
    private final Ledger ledger = new Ledger(new LedgerInMemory(files));

    private static FileRef file(String name, int generation) {
        return new FileRef("days", FileRef.idOf("days", name), generation, name);
    }

    private void write(UnitRef unit, LedgerEntry... entries) {
        files.put(Layout.ledger(unit), Ledger.lines(List.of(entries)));
    }

    private LedgerEntry sealed(String name, int generation) {
        FileRef file = file(name, generation);
        LedgerEntry entry = LedgerEntry.of(UnitRef.of(file), file).build();
        write(UnitRef.of(file), entry);
        return entry;
    }

    private LedgerEntry failed(String name, int generation) {
        FileRef file = file(name, generation);
        LedgerEntry entry = LedgerEntry.of(UnitRef.of(file), file)
                .failed(new Failure("landing", "empty", "it is empty"))
                .build();
        write(UnitRef.of(file), entry);
        return entry;
    }

    @Test
    void rowsCountByTheNewestSealedGenerationOfEachFile() throws IOException {
        sealed("a", 1);
        LedgerEntry second = sealed("a", 2);
        LedgerEntry third = failed("a", 3);
        LedgerEntry other = failed("b", 1);

        assertThat(ledger.counting("days")).containsExactly(second);
        assertThat(ledger.newest("days")).containsExactlyInAnyOrder(third, other);
        assertThat(ledger.counting("days", second.file().fileId())).contains(second);
        assertThat(ledger.counting("days", other.file().fileId())).isEmpty();
        assertThat(ledger.counting("other")).isEmpty();
    }

    @Test
    void aFileOfAUnitOfManyIsSupersededByItsNextGeneration() throws IOException {
        LedgerEntry one = LedgerEntry.of(MANY, file("a", 1)).build();
        LedgerEntry two = LedgerEntry.of(MANY, file("b", 1)).build();
        write(MANY, one, two);
        LedgerEntry newer = sealed("a", 2);

        assertThat(ledger.counting("days")).containsExactlyInAnyOrder(newer, two);
        assertThat(ledger.counting("days", two.file().fileId())).contains(two);
    }

    @Test
    void aDamagedEntryConcernsItsOwnFileOnly() throws IOException {
        LedgerEntry fine = LedgerEntry.of(MANY, file("a", 1)).build();
        String damaged = "{\"file\":{\"fileId\":\"" + file("b", 1).fileId();
        byte[] lines = (new String(Ledger.lines(List.of(fine)), StandardCharsets.UTF_8) + damaged)
                .getBytes(StandardCharsets.UTF_8);
        files.put(Layout.ledger(MANY), lines);

        assertThat(ledger.counting("days", fine.file().fileId())).contains(fine);
        assertThatThrownBy(() -> ledger.counting("days", file("b", 1).fileId()))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining(Layout.ledger(MANY) + " is damaged");
    }
}
