package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartLinesTest {
    private static final DatasetContract GOODS = Reading.contract(
            "{name: name, logicalType: string}, {name: price, logicalType: integer}, {name: amount, logicalType: integer}",
            "reading: ask",
            "series: additions");

    @ParameterizedTest
    @ValueSource(strings = {"  of which green,12,990\n  black,4,310", "  of which green,8,900\n  black,8,870"})
    void recommendsKeepingAverages(String parts) throws IOException {
        String text = "name,price,amount\nsalt,3,51\ntea,9,918\n" + parts + "\nfig,4,44\n";

        assertThat(Reading.recommended(GOODS, text).rows()).hasSize(5);
        assertThat(Reading.answered(GOODS, text, 0).rows()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  of which green,12,240\n  black,11,110",
                "  of which green,9,611\n  black,9,307",
                "  of which:,,\n  imported,9,810\n  organic,9,540",
                "  of which tax,,153",
                "including delivery,9,918"
            })
    void recommendsTheItemWithoutItsParts(String parts) throws IOException {
        String text = "name,price,amount\nsalt,3,51\ntea,9,918\n" + parts + "\nfig,4,44\n";
        WrittenBook book = new WrittenBook().sheet("a");
        text.lines()
                .forEach(line -> book.row(Stream.of(line.split(",", -1))
                        .<Object>map(cell -> cell.matches("\\d+") ? Integer.valueOf(cell) : cell)
                        .toArray()));

        for (byte[] file : List.of(Reading.utf8(text), book.xlsx())) {
            assertThat(Reading.answered(GOODS, file, 0).rows()).containsExactly("salt|3|51", "tea|9|918", "fig|4|44");
        }
    }
}
