package io.landfall.reading.question;

import static io.landfall.contract.reading.Spelling.DateOrder.DMY;
import static io.landfall.contract.reading.Spelling.DateOrder.MDY;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.columns.LineChanges.Way;
import io.landfall.contract.internal.recording.TimeBase.Unit;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.reading.question.LineQuestions.Lines;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Stored answers name the ids and values of release 1.2. A hash is the start of the SHA-256 of its parts, each on a line. */
class QuestionIdsTest {
    private static final Message ANY = Message.text("any");
    private static final Column LOAD = Column.of("load", "Load", new ColumnType.Int64());
    private static final LocalDate DAY = LocalDate.of(2026, 3, 4);

    /** Expects the id and the values in their order, with a star before the recommended one. */
    private static void has(Question question, String expected) {
        String values = question.choices().stream()
                .map(choice -> (question.recommended().equals(Optional.of(choice)) ? "*" : "") + choice.value())
                .collect(Collectors.joining(" "));
        assertThat(question.id() + " " + values).isEqualTo(expected);
    }

    @Test
    void questionsAboutLinesKeepTheirIdsAndAnswers() {
        has(
                LineQuestions.leaveOut(Lines.SUMS, "1f", ANY, Advice.LEAVE_OUT),
                "second-table:sums@1f *leave-out keep refuse");
        has(
                LineQuestions.leaveOut(Lines.GROUPS, "1f", ANY, Advice.LEAVE_OUT),
                "second-table:groups@1f *leave-out keep refuse");
        has(
                LineQuestions.leaveOut(Lines.HIGHLIGHTED, "1f", ANY, Advice.LEAVE_OUT),
                "second-table:highlighted@1f *leave-out keep refuse");
        has(
                LineQuestions.leaveOut(Lines.PARTS, "1f", ANY, Advice.LEAVE_OUT),
                "second-table:parts@1f *leave-out keep refuse");
        has(
                LineQuestions.leaveOut(Lines.RATES, "1f", ANY, Advice.LEAVE_OUT),
                "second-table:rates@1f *leave-out keep refuse");
        has(
                LineQuestions.leaveOut(Lines.BLOCK, "1f", ANY, Advice.LEAVE_OUT),
                "second-table:block@1f *leave-out keep refuse");
        has(
                LineQuestions.leaveOut(Lines.NAMES, "1f", ANY, Advice.LEAVE_OUT),
                "second-table:names@1f *leave-out keep refuse");
        has(
                LineQuestions.leaveOut(Lines.HEADINGS, "1f", ANY, Advice.LEAVE_OUT),
                "second-table:headings@1f *leave-out keep refuse");
        has(
                LineQuestions.leaveOut(Lines.BLANK, "1f", ANY, Advice.LEAVE_OUT),
                "second-table:blank@1f *leave-out keep refuse");
        has(
                LineQuestions.leaveOut(Lines.PAGES, "1f", ANY, Advice.LEAVE_OUT),
                "second-table:pages@1f *leave-out keep refuse");
        has(
                LineQuestions.secondTable(9, List.of("Bin"), List.of("bin", "kg"), Advice.KEEP),
                "second-table@7e415355f916 leave-out *keep refuse");
        has(LineQuestions.total(9, "All", "Kg", "70", "60", Advice.NONE), "total:9@29a3176059ff leave-out keep refuse");
        has(
                LineQuestions.wrongSums(4, List.of("Oak[7.0]"), ANY, Advice.LEAVE_OUT),
                "total:4@17f4a4741fa2 *leave-out keep refuse");
        has(LineQuestions.turnover(4, "Paid", "70", BigDecimal.ONE), "total:4@127901ae8b40 *as-is refuse");
        has(LineQuestions.continued("1f", "and", ANY), "second-table:continued@1f *join keep refuse");
        has(LineQuestions.writtenOnce("1f", List.of("day")), "second-table:written-once@1f *fill keep refuse");
        has(LineQuestions.unsplit("1f", "a b"), "second-table:unsplit@1f refuse keep");
        has(LineQuestions.tooLong("1f", 5), "second-table:long@1f refuse keep");
        has(LineQuestions.unseen(9, "All"), "unseen-rows@large *whole as-is");
        has(
                LineQuestions.formLines(List.of("a", "b", ""), List.of(ANY), false),
                "second-table:lines@911169ddaaf1 *keep refuse");
        LineChanges none = new LineChanges("", "", "", List.of(), List.of(), List.of());
        String json = "{\"added\":[],\"column\":\"\",\"dropped\":[],\"month\":\"\",\"renamed\":[],\"sender\":\"\"}";
        has(
                LineQuestions.withLineChanges(
                        LineQuestions.formLines(List.of("a", "b", ""), List.of(ANY), false),
                        new EnumMap<>(Map.of(Way.ADD, none, Way.OWN, none, Way.RENAME, none)),
                        Way.OWN),
                "second-table:lines@911169ddaaf1 *own # add # rename # refuse keep".replace("#", json));
        has(
                LineQuestions.markedStart(3, "", "", List.of("a", "b"), true, true),
                "second-table:start@0d88ee266229 *keep refuse leave-out");
        has(LineQuestions.markedEnd(9, "All", ""), "second-table:end@a52ace420f21 refuse leave-out keep");
    }

    @Test
    void questionsAboutTablesKeepTheirIdsAndAnswers() {
        has(TableQuestions.someColumns("May", List.of()), "sheet@8c78fe5b9936 *leave-out keep refuse");
        has(TableQuestions.continues("May"), "sheet@8c78fe5b9936 *leave-out keep refuse");
        has(TableQuestions.repeats("May"), "sheet@8c78fe5b9936 *leave-out keep refuse");
        has(TableQuestions.extracts(List.of("May"), "All"), "sheet:extracts@9f4bac46063d *leave-out keep refuse");
        has(TableQuestions.otherTitles(List.of("May"), "All"), "sheet:titles@8c78fe5b9936 *leave-out keep each refuse");
        has(TableQuestions.selection("May", "All"), "sheet:selection@8c78fe5b9936 *leave-out keep refuse");
        has(TableQuestions.otherUnit("May", "t", "kg"), "sheet:unit@8c78fe5b9936 *leave-out keep refuse");
        has(
                TableQuestions.otherTitle("May", "Oak", "All", Advice.LEAVE_OUT),
                "sheet:title@8c78fe5b9936 *leave-out keep refuse");
        has(
                TableQuestions.beside("1f", "E", List.of(), Advice.LEAVE_OUT),
                "second-table:beside@1f *leave-out keep refuse");
        has(TableQuestions.lists("a", "b"), "list@7e18f737311b *first second refuse");
        has(TableQuestions.zipRepeats("a", "b"), "second-table:zip@repeats refuse keep");
    }

    @Test
    void questionsAboutHeadersKeepTheirIdsAndAnswers() {
        has(HeaderQuestions.header(3, List.of("a"), Advice.KEEP), "header@3 names *row");
        has(HeaderQuestions.noHeader("1f", List.of()), "header:absent@1f *in-order refuse");
        has(HeaderQuestions.unnamedField("1f", 3), "unnamed-field@1f *first last refuse");
        has(HeaderQuestions.unnamedFields("1f", 3, 6), "unnamed-field@1f *last refuse");
        has(HeaderQuestions.column("1f", LOAD, Map.of("field:2", ANY), true), "column:load@1f *field:2 absent");
        has(HeaderQuestions.columns("1f", ANY, ANY, List.of(new Choice("a", ANY))), "column@1f *a refuse");
    }

    @Test
    void questionsAboutValuesKeepTheirIdsAndAnswers() {
        has(ValueQuestions.charset(Map.of("KOI8-R", "a")), "charset@text *KOI8-R");
        has(ValueQuestions.decimal("1f", "Kg", "1,200", Map.of(",", BigDecimal.ONE)), "decimal@1f *,");
        has(ValueQuestions.percent("1f", LOAD, "5%"), "percent:load@1f *PERCENT_POINTS PERCENT_FRACTION");
        has(ValueQuestions.dateOrder("1f", true, "Day", "", List.of(DMY, MDY)), "date-order@1f-dots *DMY MDY");
        has(
                ValueQuestions.dateOrderOfPath("1f", "Day", "", Map.entry(MDY, DAY), Map.entry(DMY, DAY)),
                "date-order@1f-path-mdy *MDY DMY");
        has(ValueQuestions.swappedDays("1f", LOAD, "", DAY, DAY), "date-order:cells-load@1f *swap keep refuse");
        has(ValueQuestions.clock("Lap", true), "unit:clock@a2baa08ca9b1 *minutes hours");
        has(ValueQuestions.unit(LOAD, "t", false), "unit:load@e3b98a4da31a same refuse");
        has(ValueQuestions.conversion(LOAD, "t", "kg", true, true), "unit:load@e3b98a4da31a *convert same refuse");
        has(ValueQuestions.conversion(LOAD, "t", "kg", false, false), "unit:load@e3b98a4da31a convert absent refuse");
        has(
                ValueQuestions.currency(LOAD, List.of("EUR", "USD"), "EUR", List.of("USD")),
                "unit:load@055360f469b8 *reject refuse");
        has(ValueQuestions.shownCurrencies("1f", LOAD, List.of()), "unit:load@1f refuse keep");
        has(ValueQuestions.timeScale("t", "T", "s", Unit.SECONDS), "unit:t@043a718774c5 refuse same");
        has(ValueQuestions.merged("1f", List.of(LOAD), 2, 4), "second-table:merged-load@1f *once keep refuse");
        has(ValueQuestions.unread("1f", "rejects", ANY, true), "second-table:rejects@1f *keep refuse");
    }

    @Test
    void questionsAboutTitlesKeepTheirIdsAndAnswers() {
        has(
                TitleQuestions.printedDate(DateSource.TITLE, "0!", ANY),
                "date-order:file-date@b2f8c2d93e80 *printed refuse");
        has(
                TitleQuestions.dateOrder(DateSource.FILE, "0", "", ANY, Map.of(DMY, ANY)),
                "date-order:file-date@f42b3e074e1e *dmy");
        has(
                TitleQuestions.whichDate(DateSource.FILE, "0??", ANY, List.of(ANY, ANY)),
                "date-order:file-date@68065e356d3c *1 2");
        has(TitleQuestions.oddPeriod("a", 3), "second-table:period@25c1070dfcdc refuse keep");
        has(TitleQuestions.otherLength(0, 3), "second-table:period@ecbe93f9c7fb refuse keep");
        has(
                TitleQuestions.similarSender("Ost", "Oost", List.of("ost", "oost"), true),
                "second-table:sender@f468a8355d36 *same new refuse");
        has(TitleQuestions.unit("kt", "k", "t", Optional.empty()), "unit@ed4206d45c50 refuse keep");
        has(TitleQuestions.rate("t", "50", "100"), "unit:t@1a6562590ef1 refuse same");
    }

    @Test
    void aDraftKeepsThePlacesOfItsAnswers() {
        has(DraftQuestions.renamed(1, ANY, true), "column@draft yes *no");
        has(DraftQuestions.levels(ANY, ANY), "replaces@draft *yes no");
        has(DraftQuestions.series(List.of(ANY, ANY), List.of(ANY, ANY)), "same-rows@draft *0 1");
    }
}
