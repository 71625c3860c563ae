package io.landfall.contract.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In one unit, b replaces a and c replaces b. A reader may list any subset of the three ledger files. */
class ReplacementChainTest {
    private static final UnitRef UNIT = new UnitRef("sales", "u0123456789abcdef");

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void onlyTheLastCountsWhicheverFilesAreListed(int listed) throws IOException {
        LedgerEntry endOfA = end("a", "b");
        LedgerEntry endOfB = end("b", "c");
        List<List<LedgerEntry>> written = List.of(
                List.of(sealed("a"), sealed("b", endOfA), sealed("c", endOfB)), List.of(endOfA), List.of(endOfB));
        Ledger ledger = new Ledger(new LedgerFiles() {
            @Override
            public List<String> names(String folder) {
                return IntStream.range(0, written.size())
                        .filter(n -> ((listed >> n) & 1) == 1)
                        .mapToObj(n -> written.get(n).get(0).path())
                        .filter(path -> path.startsWith(folder + "/"))
                        .map(path -> path.substring(folder.length() + 1))
                        .toList();
            }

            @Override
            public Optional<byte[]> read(String path) {
                return written.stream()
                        .filter(unit -> unit.get(0).path().equals(path))
                        .findFirst()
                        .map(Ledger::lines);
            }
        });

        assertThat(ledger.counting("sales"))
                .extracting(entry -> entry.file().name())
                .containsExactly("c");
    }

    private static FileRef file(String name, int generation) {
        return new FileRef("sales", FileRef.idOf("sales", name), generation, name);
    }

    private static LedgerEntry sealed(String name, LedgerEntry... ended) {
        return LedgerEntry.of(UNIT, file(name, 1)).replaces(List.of(ended)).build();
    }

    private static LedgerEntry end(String name, String by) {
        return LedgerEntry.of(UnitRef.of(file(name, 2)), file(name, 2))
                .replacedBy(Successor.of(sealed(by)))
                .build();
    }
}
