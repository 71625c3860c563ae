package io.landfall.cli.combine;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.message.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarningsTest {
    private final Warnings warnings = new Warnings();

    private static Message keptAsText(String sheet, String column, int line) {
        Message text = Message.of("reading.kept-as-text")
                .with("column", column)
                .with("value", "7")
                .with("line", line);
        Message detail = Message.of("sheet.on").with("sheets", sheet).with("text", text);
        return Message.of("unusual.check")
                .with("failure", Message.of("check.nothing-left.fails").with("detail", detail));
    }

    private static Message larger(String column, int factor) {
        return Message.of("unusual.larger")
                .with("column", column)
                .with("factor", factor)
                .with("files", "before");
    }

    @Test
    void aCauseComesOnceWhateverItsExampleAndTheOtherWarningsOfItsFiles() {
        warnings.add("a.xlsx", keptAsText("May", "Crates", 2));
        warnings.add("a.xlsx", larger("Price", 20));
        warnings.add("b.xlsx", keptAsText("June", "Crates", 5));
        warnings.add("c.xlsx", keptAsText("July", "Weight", 2));

        assertThat(warnings.inFull())
                .satisfiesExactly(
                        crates -> assertThat(crates)
                                .startsWith("a.xlsx, b.xlsx: for example in a.xlsx, not all figures")
                                .containsOnlyOnce("'Crates'"),
                        price -> assertThat(price).isEqualTo("a.xlsx: 'Price' is about 20 × what it was before"),
                        weight -> assertThat(weight).startsWith("c.xlsx: not all figures"));
        assertThat(warnings.about("b.xlsx")).contains("June", "line 5");
    }

    @Test
    void theFiguresOfEachFileAreKept() {
        for (int file = 1; file <= 4; file++) {
            warnings.add(file + ".csv", larger("Price", 10 * file));
        }

        assertThat(warnings.inFull())
                .singleElement()
                .asString()
                .startsWith("1.csv, 2.csv, 3.csv, 4.csv: in 1.csv, 'Price' is about 10 ×")
                .contains("in 4.csv, 'Price' is about 40 ×");
        assertThat(warnings.inShort()).singleElement().asString().endsWith("and 1 more, which --json lists");
    }

    @Test
    void causesOfTheSameFilesShareALineAndTextsWithoutACodeMustBeEqual() {
        for (String file : List.of("a.csv", "b.csv")) {
            warnings.add(file, "one");
            warnings.add(file, "two");
        }
        warnings.add("c.csv", "three");

        assertThat(warnings.inFull()).containsExactly("a.csv, b.csv: one; two", "c.csv: three");
    }
}
