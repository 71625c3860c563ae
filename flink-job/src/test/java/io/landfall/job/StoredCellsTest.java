package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.sheet.RowView;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.drafting.preview.CorrectedRowsRequest;
import io.landfall.drafting.preview.RowRequest;
import io.landfall.drafting.preview.SpellingsRequest;
import io.landfall.drafting.preview.StoredFiles;
import io.landfall.rows.cell.AlikeTexts;
import io.landfall.totals.changes.CorrectedCells;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Correcting stored cells, and merging spellings. */
class StoredCellsTest {
    private CorrectedSales sales;

    @BeforeEach
    void hasAFile(@TempDir Path scratch) throws Exception {
        sales = new CorrectedSales(scratch, "additions", true);
        sales.send(
                "a.csv",
                "1;03/20/2026;Улан-Удэ;10.25",
                "2;03/21/2026;Улан Удэ ;20",
                "3;03/22/2026;Омск;30",
                "4;03/23/2026;Омск;-4");
    }

    @AfterEach
    void closes() {
        sales.close();
    }

    @Test
    void readsValuesInThePersonsLanguageAndRecordsAChangeThatCanBeUndone() throws Exception {
        sales.correct("a.csv", 3, "day", "4.03.2026");
        sales.correct("a.csv", 3, "amount", "1 234,567");

        assertThat(sales.values("day || '=' || amount"))
                .isEqualTo("2026-03-20=10.25 2026-03-04=1234.567 2026-03-22=30.0");
        RowRequest.Found found = sales.row("a.csv", 2);
        assertThat(found.sheet().lines().get(2).cells()).contains("03/21/2026", "20");
        assertThat(found.row().history())
                .extracting(edit -> String.join(" ", edit.from(), edit.to(), edit.by(), edit.reason()))
                .containsExactly(
                        "2026-03-21 2026-03-04 web:Vera by the invoice", "20 1234.567 web:Vera by the invoice");
        assertThat(CorrectedCells.in(
                        new StoredFiles(sales.store()).entry(found.row().file())))
                .isEqualTo(2);
        Change change = sales.history().change(sales.history().state().number()).orElseThrow();
        assertThat(change.cause().reason().english()).isEqualTo("by the invoice");

        sales.order("undo", "change", String.valueOf(change.number()));
        assertThat(sales.amounts()).isEqualTo("10 20 30");
    }

    @Test
    void refusesWhatWouldRejectARowOrMayBeMisread() throws Exception {
        long before = sales.history().state().number();

        assertThat(sales.correct("a.csv", 3, "amount", "-1")).contains("no row was corrected", "-1");
        assertThat(sales.correct("a.csv", 3, "day", "31.02.2026")).contains("no row was corrected");
        assertThat(sales.correct("a.csv", 3, "id", "3")).contains("line 4 would be rejected");
        assertThat(sales.correct("a.csv", 3, "day", "04/03/2026")).contains("may be misread");
        assertThat(sales.correct("a.csv", 3, "amount", "1.500")).contains("may be misread");
        assertThat(sales.correct("a.csv", 3, "amount", "20,0")).contains("the same");
        assertThat(sales.correct("a.csv", 1, "amount", "2")).contains("line 1 has no row");
        assertThat(sales.history().state().number()).isEqualTo(before);
    }

    @Test
    void withoutAReasonOnlyARowThatWasRejectedIsCorrectedAgainOrRestored() throws Exception {
        sales.correct("a.csv", 2, "amount", "11");
        for (int line : List.of(2, 3)) {
            assertThat(sales.ask("correct", "fileId", "a.csv", "cells", CorrectedSales.cell(line, "amount", "7"))
                            .message())
                    .contains("has no rejected row");
        }
        sales.order("correct", "fileId", "a.csv", "cells", CorrectedSales.cell(5, "amount", "400"));
        sales.order("correct", "fileId", "a.csv", "cells", CorrectedSales.cell(5, "amount", "40"));
        assertThat(sales.amounts()).isEqualTo("11 20 30 40");
        assertThat(new CorrectedRowsRequest("sales", FileRef.idOf("sales", "a.csv"), Optional.empty(), true)
                        .carryOut(sales.store())
                        .first())
                .extracting(RowView::number)
                .containsExactly(4L);

        sales.order("correct", "fileId", "a.csv", "cells", CorrectedSales.cell(5, "amount", ""), "undo", "true");
        RowView row = sales.row("a.csv", 4).row();
        assertThat(row.state()).isEqualTo(RowView.State.REJECTED);
        assertThat(row.history()).extracting(RowView.Edit::to).containsExactly("400", "40", "-4");
    }

    @Test
    void mergesSpellingsInStoredAndLaterFilesUntilThatIsUndone() throws Exception {
        sales.correct("a.csv", 3, "amount", "22");
        sales.send("b.csv", "5;04/20/2026;улан-удэ;50", "6;04/21/2026;Oмск;60");
        List<List<String>> groups = new SpellingsRequest("sales", "city")
                .carryOut(sales.store()).all().stream()
                        .map(group ->
                                group.stream().map(SpellingsRequest.Value::text).toList())
                        .toList();
        assertThat(groups).hasSize(2).contains(List.of("Омск", "Oмск"));

        merge(groups.get(1), "Улан-Удэ");
        merge(List.of("Улан-Удэ"), "Бурятия");
        sales.send("c.csv", "7;04/25/2026;улан-удэ;70");
        assertThat(sales.values("city")).isEqualTo("Бурятия Бурятия Омск Бурятия Oмск Бурятия");
        assertThat(sales.row("a.csv", 2).row().history())
                .extracting(RowView.Edit::to)
                .containsExactly("22", "Бурятия");

        sales.order("unsubstitute", "column", "city", "value", "улан-удэ", "allFiles", "true");
        assertThat(sales.values("city")).isEqualTo("Бурятия Бурятия Омск улан-удэ Oмск улан-удэ");
        assertThat(sales.amounts()).isEqualTo("10 22 30 50 60 70");
    }

    @Test
    void proposesNoMergeOfOtherNumbersOrSigns() {
        assertThat(Stream.of("Cable 1.5", "Cable 15", "Cable 1-5", "A", "A-", "A+")
                        .map(AlikeTexts::key))
                .doesNotHaveDuplicates();
    }

    private void merge(List<String> texts, String into) throws Exception {
        sales.order(
                "substitute",
                "fileId",
                "a.csv",
                "column",
                "city",
                "value",
                texts.get(0),
                "spellings",
                Json.text(texts),
                "by",
                into,
                "allFiles",
                "true");
    }
}
