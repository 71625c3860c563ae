package io.landfall.reading.layout;

import static io.landfall.reading.layout.Sales.ASK;
import static io.landfall.reading.layout.Sales.BODY;
import static io.landfall.reading.layout.Sales.HEADER;
import static io.landfall.reading.layout.Sales.ROWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.DeclaredHead;
import io.landfall.reading.header.TextHead;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeclaredHeadTest {
    @ParameterizedTest
    @ValueSource(strings = {",", ";"})
    void keepsAHeaderWithMostNamesThoughAFullOneFollowsFarBelow(String delimiter) throws IOException {
        String text = "Day,Shop,Pieces\n" + "2025-03-01,Old Town,3\n".repeat(50) + HEADER + BODY;

        TextHead head = new DeclaredHead(ASK, new Decisions(Map.of(), Decisions.Asker.ASSUME))
                .find(() -> new ByteArrayInputStream(Reading.utf8(text.replace(",", delimiter))));

        assertThat(head.frame().firstLine()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"Day,Shop,Pieces,Amount\"\n\"2025-03-01,Old Town,3,\"\"10.50\"\"\"\n",
                "{\"Day\":{\"0\":\"2025-03-01\"},\"Shop\":{\"0\":\"Old Town\"},\"Pieces\":{\"0\":3},\"Amount\":{\"0\":10.5}}",
                "Day         Shop      Pieces  Amount\n2025-03-01  Old Town       3   10.50\n",
                "Day Shop Pieces Amount\n2025-03-01 \"Old Town\" 3 10.50\n",
                "'Day','Shop','Pieces','Amount'\n'2025-03-01','Old Town',3,10.50",
                "Day, Shop, Pieces, Amount\n2025-03-01, \"Old Town\", 3, 10.50\n",
                HEADER + "2025-03-01,Old Town,3,10.50,\n",
                HEADER + "2025-03-01,Old Town,3,10.50\032",
                "{\"DAY\":\"1.3.2025\",\"shop\":\"Old Town\",\"Pieces\":3,\"Amount\":\"10,50\"}\n",
                "{\"tags\":[{\"a\":1},{\"a\":2}],\"rows\":[{\"Day\":\"2025-03-01\",\"Shop\":\"Old Town\",\"Pieces\":3,\"Amount\":10.5}]}",
                "{\"k1\":{\"Day\":\"2025-03-01\",\"Shop\":\"Old Town\",\"Pieces\":3,\"Amount\":10.5}}",
                "{\"data\":[[\"2025-03-01\",\"Old Town\",3,10.5]],\"columns\":[\"Day\",\"Shop\",\"Pieces\",\"Amount\"]}",
                "[[\"Day\",\"Shop\",\"Pieces\",\"Amount\"],[\"2025-03-01\",\"Old Town\",3,10.5]]",
                "{\"Day\":[\"2025-03-01\"],\"Shop\":[\"Old Town\"],\"Pieces\":[3],\"Amount\":[10.5]}"
            })
    void readsOneRowInAnySyntax(String text) throws IOException {
        assertThat(Reading.of(ASK, text).rows()).containsExactly("2025-03-01|Old Town|3|10.50");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"Big\" shop|\"Big\" shop",
                "\"Big shop|\"Big shop",
                "\"The \"Big\" shop\"|The \"Big\" shop",
                "\"ООО \"Луг\"\"|ООО \"Луг\"",
                "\"ООО \"Луг\"|ООО \"Луг",
                "\"a \\\"b\\\", c\"|a \"b\", c"
            })
    void readsStrayQuotesAsText(String written, String value) throws IOException {
        assertThat(Reading.of(ASK, HEADER + BODY.replace("South", written)).rows())
                .hasSize(3)
                .contains("2025-03-02|" + value + "|4|20.25");
    }

    @Test
    void refusesAnUploadThatEndsInsideQuotes() {
        assertThatThrownBy(() -> Reading.of(ASK, HEADER + BODY + "2025-03-04,\"We"))
                .hasMessageContaining("line 5");
    }

    @Test
    void readsEachTableOfAZipInItsOwnWayAndNamesSideFiles() throws IOException {
        Reading reading = Reading.of(
                ASK,
                Reading.zip(Map.of(
                        "a.tsv",
                        Reading.utf8((HEADER + BODY).replace(',', '\t')),
                        "b.dat",
                        (HEADER + BODY).getBytes(StandardCharsets.UTF_16),
                        "readme.txt",
                        Reading.utf8("Shop\nnotes"))),
                Map.of());
        assertThat(reading.rows()).hasSize(6).hasSameElementsAs(ROWS);
        assertThat(reading.notes()).anyMatch(note -> note.contains("readme.txt"));
    }

    @Test
    void twoStrayQuotesJoinNoRows() throws IOException {
        assertThat(Reading.of(ASK, HEADER + BODY.replace("North,3", "\"North,3").replace("South", "pipe 5\""))
                        .rows())
                .hasSize(3);
    }

    @Test
    void asksWhichOfTwoEqualListsToStore() throws IOException {
        assertThat(Reading.answered(ASK, "{\"a\":[{\"Shop\":\"x\"}],\"b\":[{\"Shop\":\"y\"}]}", 1)
                        .rows())
                .containsExactly("|y||");
    }

    @Test
    void aRepeatedWordDoesNotOutvoteTheOthersOnTheCharset() throws IOException {
        String text = HEADER + "2025-03-01,Северный порт,1,5 руб.\n" + "2025-03-01,x,1,5 руб.\n".repeat(99);
        assertThat(Reading.of(ASK, text.getBytes(Charset.forName("windows-1251")), Map.of())
                        .rows())
                .startsWith("2025-03-01|Северный порт|1|5.00");
    }
}
