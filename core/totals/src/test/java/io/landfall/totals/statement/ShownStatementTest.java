package io.landfall.totals.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShownStatementTest {
    private static Item item(Kind kind, long lines, String... amounts) {
        return new Item(kind, lines, Stream.of(amounts).map(BigDecimal::new).toList());
    }

    private static ShownStatement shown(Item... items) {
        return new ShownStatement(new Statement(List.of("Amount"), List.of(items)));
    }

    private static List<String> texts(List<ShownStatement.Line> lines) {
        return lines.stream()
                .map(line -> line.label().english() + " " + line.amounts() + " "
                        + line.count().english())
                .toList();
    }

    @Test
    void leadsFromTheFileToWhatCountsWithTheLossFirst() {
        ShownStatement shown = shown(
                item(Kind.COUNTED, 1200, "900.5"),
                item(Kind.PROVEN, 1, "900.50"),
                item(Kind.REJECTED, 0, "0"),
                item(Kind.CHANGED, 0, "-4"),
                item(Kind.HEADINGS, 2),
                item(Kind.UNPROVEN, 3, "40"));

        assertThat(texts(shown.balance()))
                .containsExactly(
                        "In the file [1837.00] 1,204 lines",
                        "left out, not proven [-40.00] 3 lines",
                        "sums, proven [-900.50] 1 line",
                        "dropped or changed [4.00] ",
                        "Counted [900.50] 1,200 rows");
        assertThat(texts(shown.others())).containsExactly("Titles, headings and remarks [] 2 lines");
        assertThat(shown.loss().orElseThrow().english()).contains("3 lines with 40.00 in \"Amount\"");
        assertThat(shown.loss().orElseThrow().in("ru")).contains("3 строки, 40,00 в столбце «Amount»");
    }

    @Test
    void aFileThatCountsWholeHasOneLine() {
        ShownStatement shown = shown(item(Kind.COUNTED, 2, "7.25"));

        assertThat(texts(shown.balance())).containsExactly("Counted [7.25] 2 rows");
        assertThat(shown.loss()).isEmpty();
    }

    @Test
    void showsThatNothingCountsIfAllLinesAreLost() {
        assertThat(texts(shown(item(Kind.UNPROVEN, 60, "75")).balance()))
                .containsExactly(
                        "In the file [75] 60 lines", "left out, not proven [-75] 60 lines", "Counted [0] 0 rows");
    }

    @Test
    void replacesOnlyTheNotesOnLeftOutLinesAndOnATotalThatAgrees() {
        Message agrees = Message.of("reading.total").with("verdict", Message.of("reading.total.agrees"));
        Message hidden = Message.of("sheet.hidden-rows");

        assertThat(List.of(
                        agrees,
                        Message.of("reading.left-out"),
                        Message.of("sheet.on").with("text", agrees)))
                .allMatch(ShownStatement::replaces);
        assertThat(List.of(
                        agrees.with("verdict", Message.of("reading.total.disagrees")),
                        hidden,
                        Message.of("sheet.on").with("text", hidden)))
                .noneMatch(ShownStatement::replaces);
    }

    @Test
    void givesProgramsAmountsAsTextsAndEveryMember() throws Exception {
        Item lost = new Item(
                Kind.DIFFERING_SUMS,
                1,
                List.of(new BigDecimal("1E+3")),
                List.of(new Statement.Place(0, "May", "9")),
                List.of(new Statement.Excerpt("May", 9, List.of("Total", "1000"))));

        assertThat(Json.mapper()
                        .readTree(shown(lost, item(Kind.COUNTED, 2, "7.25"))
                                .json()
                                .toString()))
                .isEqualTo(Json.mapper().readTree("""
                        {"columns": ["Amount"], "lines": 3, "amounts": ["1007.25"], "items": [
                          {"kind": "differing-sums", "lines": 1, "amounts": ["1000.00"],
                           "places": [{"entry": 0, "sheet": "May", "lines": "9"}],
                           "excerpts": [{"sheet": "May", "line": 9, "cells": ["Total", "1000"]}]},
                          {"kind": "counted", "lines": 2, "amounts": ["7.25"], "places": [], "excerpts": []}]}"""));
    }
}
