package io.landfall.cli.combine.generated;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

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

    /** Some amounts name one currency, by its sign or by its code. */
    static void currencyInSomeCells(Sheet sheet) {
        List<String> forms =
                sheet.pick(List.of(List.of("₦%", "NGN %"), List.of("₱%", "PHP %"), List.of("% ₸", "% KZT")));
        Field field = sheet.mainAmount();
        for (Line row : sheet.rows()) {
            if (row.shown(field) instanceof Cell.Figure figure && figure.value().signum() > 0 && sheet.chance(30)) {
                row.show(field, new Cell.Text(sheet.pick(forms).replace("%", sheet.spelling.spell(figure, true))));
            }
        }
    }

    /** Whether enough dates show that a program converted only the early days. */
    static boolean hasEarlyAndLateDays(Sheet sheet) {
        List<Integer> days = sheet.rows().stream()
                .flatMap(row -> row.shown(Field.DATE) instanceof Cell.Day day
                        ? Stream.of(day.date().getDayOfMonth())
                        : Stream.empty())
                .distinct()
                .toList();
        long early = days.stream().filter(day -> day <= 12).count();
        return early >= 6 && days.size() - early >= 3;
    }

    /** A spreadsheet program has opened a text with the other order of day and month. */
    static void halfConvertedDates(Sheet sheet) {
        DateTimeFormatter written =
                DateTimeFormatter.ofPattern(sheet.word("dd/MM/uuuu|M/d/uuuu", "dd.MM.uuuu", "dd.MM.uuuu"), Locale.ROOT);
        for (Line line : sheet.lines) {
            if (line.shown(Field.DATE) instanceof Cell.Day day) {
                LocalDate date = day.date();
                line.show(
                        Field.DATE,
                        date.getDayOfMonth() > 12
                                ? new Cell.Text(written.format(date))
                                : new Cell.Day(
                                        LocalDate.of(date.getYear(), date.getDayOfMonth(), date.getMonthValue())));
            }
        }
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
