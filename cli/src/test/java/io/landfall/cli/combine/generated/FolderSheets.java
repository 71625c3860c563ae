package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Gives the files of a folder their columns, headers and spellings. Columns drift from one file on. */
final class FolderSheets {
    private final FolderPlan plan;
    private final Sheet dice;
    private final Map<Field, String> headers = new EnumMap<>(Field.class);
    private final Map<Field, String> laterHeaders = new EnumMap<>(Field.class);
    private final int firstDrifted;
    private final int workbook;

    FolderSheets(FolderPlan plan) {
        this.plan = plan;
        dice = plan.dice;
        for (Field field : Field.values()) {
            dice.begin("header " + field);
            headers.put(field, header(field));
        }
        dice.begin("drift");
        laterHeaders.putAll(headers);
        firstDrifted = dice.between(1, plan.periods * plan.senders.size() - 1);
        workbook = dice.between(0, plan.periods * plan.senders.size() - 1);
        if (plan.has(FolderHabit.RENAMED_FIGURE)) {
            laterHeaders.put(plan.story.figure(), otherFigureHeader());
        }
        if (plan.has(FolderHabit.RENAMED_TEXT)) {
            laterHeaders.put(
                    nameColumn(),
                    plan.story.hasItems()
                            ? dice.word("Goods|Product name", "Позиция|Название товара", "Ware|Produkt")
                            : dice.word("Counterparty|Payee", "Получатель|Партнёр", "Empfänger|Gegenpartei"));
        }
    }

    /** The first header of a column, and the later one if it is renamed. */
    List<String> headers(Field field) {
        return List.of(headers.getOrDefault(field, ""), laterHeaders.getOrDefault(field, ""));
    }

    Field keyColumn() {
        return plan.story.hasItems() ? Field.ARTICLE : Field.DOCUMENT;
    }

    /** The columns before they drift. */
    List<Field> columns() {
        if (plan.story == Story.RIGS) {
            return List.of(Field.TIME, Field.TEMPERATURE, Field.PRESSURE);
        }
        List<Field> columns = new ArrayList<>();
        add(columns, Field.ROW_NUMBER, plan.has(FolderHabit.ROW_NUMBERS));
        add(columns, Field.DATE, plan.story.hasEvents());
        add(columns, keyColumn(), plan.has(FolderHabit.KEY));
        columns.addAll(List.of(nameColumn(), detailColumn()));
        add(columns, Field.ARTICLE, plan.has(FolderHabit.COST_CODES));
        add(columns, plan.story == Story.STOCK ? Field.PRICE : Field.QUANTITY, plan.has(FolderHabit.SECOND_FIGURE));
        columns.add(plan.story.figure());
        add(columns, Field.COMMENT, plan.has(FolderHabit.PENDING_ROWS));
        return Collections.unmodifiableList(columns);
    }

    Sheet sheet(Delivery file, String title) {
        int position = file.period() * plan.senders.size() + plan.senders.indexOf(file.sender());
        boolean drifted = position >= firstDrifted;
        Sheet sheet = new Sheet(plan.seed);
        sheet.columns.addAll(drifted ? driftedColumns() : columns());
        if (!title.isEmpty()) {
            sheet.lines.addAll(List.of(sheet.note(title), new Line(Role.BLANK)));
        }
        Line header = new Line(Role.HEADER);
        (drifted ? laterHeaders : headers).forEach(header::put);
        sheet.lines.add(header);
        file.entries().forEach(entry -> sheet.lines.add(row(entry, sheet.rows().size() + 1)));
        if (plan.has(FolderHabit.TOTAL_LINES)) {
            sheet.lines.add(
                    sheet.sum(Role.TOTAL, sheet.rows()).put(nameColumn(), dice.word("Total", "Итого", "Summe")));
        }
        if (plan.has(FolderHabit.WORKBOOKS) || (plan.has(FolderHabit.ONE_WORKBOOK) && position == workbook)) {
            sheet.habits.addAll(List.of(Habit.WORKBOOK, Habit.BOLD));
        }
        if (plan.has(FolderHabit.LOCAL_SPELLING)) {
            Spellings.decimalComma(sheet);
            sheet.spelling.datePattern = "dd.MM.uuuu";
        }
        return sheet;
    }

    private Line row(Entry entry, int number) {
        Line row = new Line(Role.ROW).put(Field.ROW_NUMBER, BigDecimal.valueOf(number));
        entry.values().forEach(row::put);
        List<String> groups = Vocabulary.of(Field.SUBGROUP, dice.language);
        return row.put(Field.SUBGROUP, groups.get(entry.number() % groups.size()))
                .put(Field.TAX, entry.figure(Field.AMOUNT).divide(BigDecimal.valueOf(5), 2, RoundingMode.HALF_UP));
    }

    private List<Field> driftedColumns() {
        List<Field> columns = new ArrayList<>(columns());
        Field figure = plan.story.figure();
        if (plan.has(FolderHabit.ADDED_COLUMN)) {
            columns.add(columns.indexOf(figure), figure == Field.AMOUNT ? Field.TAX : Field.SUBGROUP);
        }
        if (plan.has(FolderHabit.MOVED_COLUMN)) {
            columns.remove(figure);
            columns.add(plan.story == Story.RIGS ? columns.size() : columns.indexOf(detailColumn()), figure);
        }
        if (plan.has(FolderHabit.DROPPED_COLUMN)) {
            columns.remove(detailColumn());
        }
        return columns;
    }

    private Field nameColumn() {
        return plan.story.hasItems() ? Field.PRODUCT : Field.PARTY;
    }

    private Field detailColumn() {
        if (plan.has(FolderHabit.NEUTRAL_WORDS)) {
            return Field.SUBGROUP;
        }
        return plan.story.hasItems() ? Field.UNIT : Field.PURPOSE;
    }

    private String header(Field field) {
        if (field == Field.AMOUNT && plan.has(FolderHabit.NEUTRAL_WORDS)) {
            return dice.word("Value", "Значение", "Wert");
        }
        if (field == Field.AMOUNT && plan.has(FolderHabit.UNUSUAL_FIGURE_HEADER)) {
            return dice.word("Settled|Billed", "Начислено|Отпущено", "Abgerechnet|Verbucht");
        }
        if (field == Field.DOCUMENT && plan.has(FolderHabit.UNUSUAL_KEY_HEADER)) {
            return dice.word("Docket|Slip|Voucher", "Накладная|Квитанция", "Lieferschein|Vorgang");
        }
        if (field == Field.ARTICLE && plan.story.hasEvents()) {
            return dice.word("Cost element|Cost centre", "Вид затрат|Счёт затрат", "Kostenstelle|Sachkonto");
        }
        if (field == Field.QUANTITY && plan.story == Story.STOCK) {
            return dice.word("Quantity|In stock|On hand", "Количество|Остаток", "Menge|Bestand");
        }
        return switch (field) {
            case AMOUNT -> dice.word("Amount", "Сумма", "Betrag");
            case COMMENT -> dice.word("Status", "Статус", "Status");
            default -> dice.pick(field.headers(dice.language));
        };
    }

    private String otherFigureHeader() {
        return switch (plan.story) {
            case STOCK -> dice.word("Units held|Qty", "В наличии|Кол-во", "Vorrat|Stückzahl");
            case PRICES -> dice.word("List price|Rate", "Розничная цена|Тариф", "Listenpreis|VK");
            default -> dice.word("Amount, EUR|Net|Value", "Сумма, руб.|Стоимость", "Betrag in EUR|Netto|Wert");
        };
    }

    private static void add(List<Field> columns, Field field, boolean present) {
        if (present) {
            columns.add(field);
        }
    }
}
