package io.landfall.publish.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ContractSet;
import io.landfall.publish.PublishedRowsFixture;
import io.landfall.publish.postgres.PostgresTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeletedTablesTest extends PublishedRowsFixture {
    @Test
    void keepsTheTablesUntilTheErasureAndNamesAViewThatPreventsIt() throws Exception {
        for (FileRef file : List.of(file("a.csv", 1), fileOf("lakes", "b.csv"))) {
            seal(file, rows(file, "1 AS n"));
        }
        round();
        Deletion mark = new Deletion("Wells", "wells-north", "", 0, SEALED, SEALED, false);
        mark(1, mark);
        seal(file("late.csv", 1), rows(file("late.csv", 1), "2 AS n"));
        round();
        assertThat(read("SELECT n FROM landfall.wells_north")).containsExactly("1");

        execute("CREATE VIEW landfall.mine AS TABLE landfall.wells_north");
        mark(2, mark.asErased());
        try (PostgresTarget target = postgres()) {
            PublishLedger ledger = new PublishLedger(files.client());
            ledger.round(target);
            assertThat(ledger.problems())
                    .singleElement()
                    .asString()
                    .contains("still has the deleted dataset wells-north");

            execute("DROP VIEW landfall.mine");
            for (int again = 0; again < 2; again++) {
                ledger.distrust();
                ledger.round(target);
                assertThat(ledger.problems()).isEmpty();
            }
        }
        assertThat(read("SELECT to_regclass('landfall.wells_north')")).containsExactly("null");
        assertThat(read("SELECT dataset FROM landfall.files")).containsExactly("lakes");
        assertThat(read("SELECT n FROM landfall.lakes")).containsExactly("1");
    }

    private void mark(int number, Deletion mark) throws IOException {
        Files.createDirectories(hdfs.resolve(Layout.CONTRACT_SETS));
        Files.write(
                hdfs.resolve(Layout.contractSet(number)),
                Json.bytes(new ContractSet(
                        number,
                        SEALED,
                        "",
                        List.of(),
                        Map.of(),
                        Optional.empty(),
                        Map.of(),
                        Map.of("wells-north", mark))));
    }
}
