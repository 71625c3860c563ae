package io.landfall.reading.question;

import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Kind;
import io.landfall.contract.total.UnitTotals;
import io.landfall.reading.decision.Decisions;
import java.util.List;
import java.util.Optional;

/** Questions about which tables of a file are read: sheets, tables side by side, lists of a document, and files of a zip. */
public final class TableQuestions {

    /** The answer that the first of two lists is read. */
    public static final String FIRST = "first";

    /** So many names are enough to recognise a table. */
    private static final int MAX_NAMED = 4;

    private TableQuestions() {}

    /** About a sheet that has only some of the columns. */
    public static Question someColumns(String sheet, List<String> names) {
        return sheet(
                "",
                sheet,
                Message.of("sheet.some-columns")
                        .with("sheet", Decisions.shown(sheet))
                        .with("names", Decisions.listed(names, MAX_NAMED)),
                Advice.LEAVE_OUT);
    }

    /** About a sheet that may continue the table without a header. */
    public static Question continues(String sheet) {
        return sheet("", sheet, Message.of("sheet.continues").with("sheet", Decisions.shown(sheet)), Advice.LEAVE_OUT);
    }

    /** About a copy or a summary of other sheets. */
    public static Question repeats(String sheet) {
        return sheet("", sheet, Message.of("sheet.repeats").with("sheet", Decisions.shown(sheet)), Advice.LEAVE_OUT);
    }

    /** About a sheet whose rows are all on another one. */
    public static Question selection(String sheet, String other) {
        Message text = Message.of("look.selection")
                .with("sheet", Decisions.shown(sheet))
                .with("other", Decisions.shown(other));
        return sheet("selection", sheet, text, Advice.LEAVE_OUT);
    }

    /** About the sheets that repeat rows of another one, with fewer columns. */
    public static Question extracts(List<String> sheets, String other) {
        Message text = Message.of("look.extracts")
                .with("sheets", Decisions.listed(sheets, MAX_NAMED))
                .with("other", Decisions.shown(other));
        return Entry.of(Kind.SHEET, "extracts", Decisions.scope(List.of("extracts", other)), text)
                .leaveOutOrKeep(Message.of("look.extracts.leave-out"), Message.of("sheet.keep"), Advice.LEAVE_OUT);
    }

    public static Question otherUnit(String sheet, String found, String usual) {
        Message text = Message.of("look.sheet-unit")
                .with("sheet", Decisions.shown(sheet))
                .with("found", Decisions.shown(found))
                .with("unit", Decisions.shown(usual));
        return sheet("unit", sheet, text, Advice.LEAVE_OUT);
    }

    /** About a sheet that may hold another measure. The title is empty if only its name or its numbers suggest that. */
    public static Question otherTitle(String sheet, String title, String firstSheet, Advice advice) {
        Message text = title.isEmpty()
                ? Message.of("look.sheet-measure")
                        .with("sheet", Decisions.shown(sheet))
                        .with("other", Decisions.shown(firstSheet))
                : Message.of("look.sheet-title")
                        .with("sheet", Decisions.shown(sheet))
                        .with("title", Decisions.shown(title))
                        .with("other", Decisions.shown(firstSheet));
        return sheet("title", sheet, text, advice);
    }

    /** About several sheets that may hold other measures. An answer is about exactly these. */
    public static Question otherTitles(List<String> sheets, String firstSheet) {
        Message text = Message.of("look.sheet-titles")
                .with("sheets", Decisions.listed(sheets))
                .with("other", Decisions.shown(firstSheet));
        return Entry.of(
                        Kind.SHEET,
                        "titles",
                        Decisions.scope(sheets.stream().sorted().toList()),
                        text)
                .choice(Decisions.LEAVE_OUT, Message.of("look.extracts.leave-out"))
                .choice(Decisions.KEEP, Message.of("sheet.keep"))
                .choice(ColumnChoices.EACH_ALONE, Message.of("look.sheet-titles.each"))
                .orRefuse();
    }

    private static Question sheet(String subject, String sheet, Message text, Advice advice) {
        return Entry.of(Kind.SHEET, subject, Decisions.scope(List.of(sheet)), text)
                .leaveOutOrKeep(Message.of("sheet.leave-out"), Message.of("sheet.keep"), advice);
    }

    /** About a table with figures that is no section of the form. An answer holds for tables with these names. */
    public static Question otherSection(String sheet, long line, List<String> names, boolean isAddable) {
        Message text = Message.of("section.unknown")
                .with("sheet", Decisions.shown(sheet))
                .with("line", line)
                .with("names", Decisions.listed(names, MAX_NAMED));
        Message whole = isAddable ? Message.of("section.further").with("question", text) : text;
        return Entry.of(Kind.SHEET, "section", Decisions.scope(names), whole)
                .choice(Decisions.LEAVE_OUT, Message.of("section.leave-out"))
                .orRefuse();
    }

    /** About a sheet that is too long to have sections of a form. */
    public static Question longSheet(String sheet) {
        Message text = Message.of("section.long-sheet")
                .with("sheet", Decisions.shown(sheet))
                .with("max", UnitTotals.MAX_UNITS);
        return Entry.of(Kind.SHEET, "long", Decisions.scope(List.of(sheet)), text)
                .choice(Decisions.LEAVE_OUT, Message.of("sheet.leave-out"))
                .orRefuse();
    }

    /** The sheet of a question of {@link #otherSection} or {@link #longSheet}; empty for other questions. */
    public static Optional<String> sheetOutsideForm(Question question) {
        Message whole = question.text();
        Message text = whole.values().get("question") instanceof Message asked ? asked : whole;
        return List.of("section.unknown", "section.long-sheet").contains(text.code())
                ? Optional.of(String.valueOf(text.values().get("sheet")))
                : Optional.empty();
    }

    public static Question missingSections(List<String> names) {
        Message text = Message.of("section.missing").with("sections", Decisions.listed(names));
        return Entry.of(Kind.SECOND_TABLE, "sections", Decisions.scope(names), text)
                .asItIs(true);
    }

    /** About a second table that begins in the column with these letters. */
    public static Question beside(String scope, String letters, List<String> names, Advice advice) {
        Message text =
                Message.of("sheet.beside").with("column", letters).with("names", Decisions.listed(names, MAX_NAMED));
        return Entry.of(Kind.SECOND_TABLE, "beside", scope, text)
                .leaveOutOrKeep(Message.of("sheet.beside.leave-out"), Message.of("sheet.beside.keep"), advice);
    }

    /** About two lists of a document that have the same names. */
    public static Question lists(String first, String second) {
        List<String> places = List.of(first, second);
        return Entry.of(
                        Kind.LIST,
                        "",
                        Decisions.scope(places),
                        Message.of("question.list").with("places", Decisions.listed(places)))
                .choice(FIRST, Message.of("question.list.only").with("place", Decisions.shown(first)))
                .choice("second", Message.of("question.list.only").with("place", Decisions.shown(second)))
                .orRefuse();
    }

    /** About files of a zip that share rows. */
    public static Question zipRepeats(String file, String other) {
        Message text =
                Message.of("look.zip").with("file", Decisions.shown(file)).with("other", Decisions.shown(other));
        return Entry.of(Kind.SECOND_TABLE, "zip", "repeats", text).asItIs(false);
    }
}
