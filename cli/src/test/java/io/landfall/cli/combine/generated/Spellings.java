package io.landfall.cli.combine.generated;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Habits that choose how dates, numbers and the file are spelled. */
final class Spellings {
    private Spellings() {}

    static boolean isText(Sheet sheet) {
        return !sheet.hasAny(Habit.WORKBOOK);
    }

    static boolean spellsCells(Sheet sheet) {
        return isText(sheet) || sheet.hasAny(Habit.VALUES_AS_TEXT);
    }

    /** A day after the 12th shows which number is the month. */
    static boolean spellsClearDates(Sheet sheet) {
        return spellsCells(sheet)
                && sheet.rows().stream()
                        .anyMatch(row -> row.value(Field.DATE) instanceof Cell.Day day
                                && day.date().getDayOfMonth() > 12);
    }

    static boolean spellsNegatives(Sheet sheet) {
        return spellsCells(sheet)
                && sheet.rows().stream()
                        .anyMatch(row -> sheet.figures().stream()
                                .anyMatch(field -> row.figure(field).signum() < 0));
    }

    static void localDates(Sheet sheet) {
        sheet.spelling.datePattern = sheet.word("dd/MM/uuuu|MM/dd/uuuu|M/d/uuuu", "dd.MM.uuuu", "dd.MM.uuuu|d.M.uuuu");
    }

    static void monthNames(Sheet sheet) {
        sheet.spelling.datePattern = sheet.word("d MMM uuuu|dd-MMM-uuuu|MMMM d, uuuu", "d MMMM uuuu", "d. MMMM uuuu");
    }

    static void shortYears(Sheet sheet) {
        sheet.spelling.datePattern = sheet.word("dd-MMM-uu|M/d/uu", "dd.MM.uu", "dd.MM.uu");
    }

    static void dateSuffix(Sheet sheet) {
        sheet.spelling.datePattern =
                sheet.word("uuuu-MM-dd' 00:00:00'", "dd.MM.uuuu' г.'|dd.MM.uuuu' 0:00:00'", "dd.MM.uuuu.");
    }

    static void decimalComma(Sheet sheet) {
        sheet.spelling.decimalMark = ",";
        sheet.spelling.delimiter = ";";
    }

    static void thousandsMarks(Sheet sheet) {
        sheet.spelling.thousandsMark =
                sheet.hasAny(Habit.DECIMAL_COMMA) ? sheet.word(" ", " |\u00a0", ".") : sheet.word(",", " ", "'");
    }

    static void currencySigns(Sheet sheet) {
        sheet.spelling.moneyForm = sheet.word("£%|$%", "% руб.|% р.", "% €|% EUR");
    }

    static void legacyCharset(Sheet sheet) {
        sheet.spelling.charset = Charset.forName(sheet.word("windows-1252", "windows-1251", "windows-1252"));
    }

    /** The "Unicode text" of spreadsheet programs. */
    static void utf16(Sheet sheet) {
        sheet.spelling.charset = StandardCharsets.UTF_16LE;
        sheet.spelling.delimiter = "\t";
    }

    static void otherDelimiter(Sheet sheet) {
        sheet.spelling.delimiter = sheet.pick(List.of(";", ";", "\t", "|"));
    }
}
