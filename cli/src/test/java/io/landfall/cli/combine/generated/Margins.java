package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/** Habits that write above, below and beside the table. */
final class Margins {
    private Margins() {}

    /** Lines of a name and a value, in one cell or in two. */
    static void metadata(Sheet sheet) {
        boolean twoCells = sheet.chance(60);
        List<Line> lines = new ArrayList<>();
        lines.add(pair(sheet, twoCells, sheet.word("Period:", "Период:", "Zeitraum:"), period(sheet)));
        if (sheet.chance(60)) {
            String company = sheet.pick(Vocabulary.of(Field.PARTY, sheet.language));
            lines.add(0, pair(sheet, twoCells, sheet.word("Prepared for:", "Владелец:", "Mandant:"), company));
        }
        if (sheet.chance(50)) {
            String number = String.valueOf(sheet.between(100_000, 999_999));
            lines.add(pair(sheet, twoCells, sheet.word("Client no:", "Код клиента:", "Kundennummer:"), number));
        }
        if (sheet.chance(50)) {
            String printed = date(sheet, sheet.lastDay.plusDays(2));
            lines.add(pair(sheet, twoCells, sheet.word("Printed:", "Сформировано:", "Erstellt am:"), printed));
        }
        addAbove(sheet, lines);
    }

    private static Line pair(Sheet sheet, boolean twoCells, String name, String value) {
        return twoCells ? sheet.note(name).put(sheet.columns.get(1), value) : sheet.note(name + " " + value);
    }

    /** The total stands above the header, as in statements of online banks. */
    static void totalAmongTitles(Sheet sheet) {
        Line line = sheet.note(sheet.word("Total:", "Итого:", "Summe:"));
        addAbove(sheet, List.of(line.put(sheet.columns.get(1), total(sheet))));
    }

    static void title(Sheet sheet) {
        String title = sheet.kind.title(sheet.language);
        Line line = sheet.note(sheet.chance(50) ? title : title + ", " + period(sheet));
        sheet.spans.add(new Sheet.Span(line, line, sheet.columns.get(0), Sheet.last(sheet.columns)));
        Line subtitle =
                sheet.note(sheet.word("For internal use", "Для внутреннего учёта", "Nur für den Dienstgebrauch"));
        addAbove(sheet, sheet.chance(30) ? List.of(line, subtitle) : List.of(line));
    }

    /** The author's formulas look up columns by the numbers in the first line. Their result, in the last column, has no header. */
    static void numbersAboveTitle(Sheet sheet) {
        Line numbers = new Line(Role.NOTE);
        sheet.figures().forEach(field -> numbers.put(field, BigDecimal.valueOf(sheet.between(2, 30))));
        sheet.lines.add(0, numbers);
        sheet.columns.add(Field.UNNAMED);
        sheet.rows().forEach(row -> row.put(Field.UNNAMED, sheet.pick(Vocabulary.of(Field.GROUP, sheet.language))));
    }

    /** Each figure has its unit, so that the only bare value is the time in the footer. */
    static void unitsInCells(Sheet sheet) {
        List<String> days = sheet.language.words("Mon|Tue|Wed|Thu", "Пн|Вт|Ср|Чт", "Mo|Di|Mi|Do");
        String unit = sheet.word(" h", " ч", " h");
        for (Field field : sheet.figures()) {
            sheet.header().put(field, days.get(sheet.figures().indexOf(field)));
            for (Line row : sheet.rows()) {
                int hours = sheet.between(1, 12);
                row.put(field, BigDecimal.valueOf(hours)).show(field, new Cell.Text(hours + unit));
            }
        }
        sheet.lines.add(new Line(Role.BLANK));
        sheet.lines.add(sheet.note(sheet.lastDay.plusDays(2) + " 09:15:30"));
    }

    static void blankLinesAbove(Sheet sheet) {
        addAbove(sheet, List.of(new Line(Role.BLANK)));
    }

    private static void addAbove(Sheet sheet, List<Line> lines) {
        if (sheet.chance(65)) {
            sheet.lines.add(0, new Line(Role.BLANK));
        }
        sheet.lines.addAll(0, lines);
    }

    static void totalInSentence(Sheet sheet) {
        String sentence = sheet.word("# entries, worth %", "Всего записей #, на сумму %", "# Posten im Wert von %");
        String amount = total(sheet).toPlainString().replace(".", sheet.word(".", ",", ","));
        addBelow(
                sheet,
                List.of(sheet.note(
                        sentence.replace("#", "" + sheet.rows().size()).replace("%", amount))));
    }

    static void notes(Sheet sheet) {
        List<String> notes = sheet.language.words(
                "Source: own records|Note: figures are provisional, and may change.|* Excludes orders below 2 units"
                        + "|Questions to the accounts office, room 14|End of report",
                "Источник: данные учёта|Примечание: данные предварительные, возможны уточнения.|* Без заказов менее 2 единиц"
                        + "|Справки в бухгалтерии, кабинет 14|Конец отчёта",
                "Quelle: eigene Aufzeichnungen|Hinweis: Die Zahlen sind vorläufig, Änderungen sind möglich."
                        + "|* Ohne Aufträge unter 2 Stück|Rückfragen an die Buchhaltung, Raum 14|Ende der Liste");
        int first = sheet.random.nextInt(notes.size());
        int end = Math.min(notes.size(), first + sheet.between(1, 3));
        addBelow(sheet, notes.subList(first, end).stream().map(sheet::note).toList());
    }

    static void signatures(Sheet sheet) {
        List<Line> lines = new ArrayList<>();
        Field column = sheet.columns.get(sheet.between(1, sheet.columns.size() - 1));
        for (String role :
                sheet.language.words("Prepared by|Approved by", "Руководитель|Главный бухгалтер", "Erstellt|Geprüft")) {
            lines.add(sheet.note(role).put(column, "______________"));
        }
        if (sheet.chance(40)) {
            lines.add(sheet.note(sheet.word("Signed on", "Подписано", "Unterschrieben am"))
                    .put(column, date(sheet, sheet.lastDay.plusDays(3))));
        }
        addBelow(sheet, lines);
    }

    private static void addBelow(Sheet sheet, List<Line> lines) {
        for (int gap = sheet.pick(List.of(0, 1, 1, 1, 2)); gap > 0; gap--) {
            sheet.lines.add(new Line(Role.BLANK));
        }
        sheet.lines.addAll(lines);
    }

    static void blankLinesBelow(Sheet sheet) {
        for (int i = sheet.between(1, 12); i > 0; i--) {
            sheet.lines.add(new Line(Role.BLANK));
        }
    }

    /** A small calculation to the right of the first rows, after an empty column. */
    static void sideCalculation(Sheet sheet) {
        List<Line> rows = sheet.rows();
        rows.get(0).put(Field.SIDE_LABEL, sheet.word("Total", "Итого", "Summe")).put(Field.SIDE_VALUE, total(sheet));
        rows.get(1)
                .put(Field.SIDE_LABEL, sheet.word("Entries", "Записей", "Anzahl"))
                .put(Field.SIDE_VALUE, BigDecimal.valueOf(rows.size()));
        sheet.columns.addAll(List.of(Field.SIDE_GAP, Field.SIDE_LABEL, Field.SIDE_VALUE));
    }

    static void spacerColumn(Sheet sheet) {
        sheet.columns.add(sheet.columns.indexOf(sheet.pick(sheet.figures())), Field.SPACER);
    }

    static void emptyFirstColumn(Sheet sheet) {
        sheet.columns.add(0, Field.MARGIN);
    }

    private static BigDecimal total(Sheet sheet) {
        return sheet.sum(Role.TOTAL, sheet.rows()).figure(sheet.mainAmount());
    }

    private static String period(Sheet sheet) {
        return date(sheet, sheet.firstDay) + " - " + date(sheet, sheet.lastDay);
    }

    private static String date(Sheet sheet, LocalDate date) {
        String pattern = sheet.language == Language.ENGLISH ? "d MMMM uuuu" : "dd.MM.uuuu";
        return DateTimeFormatter.ofPattern(pattern, sheet.language.locale()).format(date);
    }
}
