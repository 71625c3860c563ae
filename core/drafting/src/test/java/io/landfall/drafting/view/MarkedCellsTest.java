package io.landfall.drafting.view;

import static io.landfall.drafting.view.Marked.at;
import static io.landfall.drafting.view.Marked.text;
import static io.landfall.drafting.view.Marked.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.sheet.Pointing.Kind;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.WrittenBook;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarkedCellsTest {
    private static final byte[] OVEN = text("probe,a,b,c/heat,20,21,25/load,4,5,6");

    @Test
    void aDatasetReadsItsTableInBothDirections() throws IOException {
        byte[] upright = text("probe,heat,load/x,1,2/y,3,5");
        Marked marked =
                Marked.dataset(Reading.draft(Reading.file("any.csv", upright)).yaml(), OVEN, at(Kind.TRANSPOSED, 1));

        assertThat(marked.roles()).isEqualTo("HDDD");
        assertThat(marked.next(text("probe;\"d;e\";f/heat;7;8/load;1;3"))).containsExactly("d;e|7|1", "f|8|3");
        assertThat(marked.next(upright)).containsExactly("x|1|2", "y|3|5");
        assertThat(marked.next(Reading.zip(Map.of("a.xlsx", book("g"), "b.xlsx", book("h")))))
                .containsExactlyInAnyOrder("g|7|1", "h|7|1");
    }

    private static byte[] book(String probe) throws IOException {
        return new WrittenBook()
                .sheet("Log")
                .row("Oven")
                .row("probe", probe)
                .row("heat", 7)
                .row("load", 1)
                .as(FileFormat.XLSX);
    }

    @Test
    void refusesToTransposeUnevenOrTooManyLines() throws IOException {
        Marked marked = Marked.proposal(OVEN, at(Kind.TRANSPOSED, 1));

        assertThatThrownBy(() -> marked.next(text("probe,a,b/heat,20,5,21/load,4,5")))
                .hasMessageContaining("line 2");
        assertThatThrownBy(() -> marked.next(text("probe,a,b/heat,20,21/load,4")))
                .hasMessageContaining("line 3");
        assertThatThrownBy(() -> marked.next(text("probe,a/heat,2/" + "load,4/".repeat(5_000))))
                .hasMessageContaining("5,000 lines");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Stock/--------+----+-----/ item   |unit|  n/--------+----+-----/dry fig sack     12/nut       kilo   31",
                "+-------+----+--+/|item   |unit| n|/+-------+----+--+/|dry fig|sack|12|/|nut    |kilo|31|/+-------+----+--+",
                "┌───────┬────┬──┐/│item   │unit│ n│/├───────┼────┼──┤/│dry fig│sack│12│/│nut    │kilo│31│/└───────┴────┴──┘"
            })
    void aRulerGivesTheColumns(String table) throws IOException {
        Marked marked = Marked.proposal(text(table), value(Kind.DELIMITER, "ruled"));

        assertThat(marked.next(text(table))).containsExactly("dry fig|sack|12", "nut|kilo|31");
        assertThat(marked.next(text("item       |unit|n/-----------+----+---/rolled oats box  7")))
                .containsExactly("rolled oats|box|7");
    }

    @Test
    void aHeaderMayHaveALongerNameThanAMark() throws IOException {
        byte[] file = text("item,unit," + "very ".repeat(60) + "many/fig,kg,1/nut,kg,2");

        assertThat(Marked.proposal(file, at(Kind.HEADER, 1)).next(file)).hasSize(2);
    }
}
