package io.landfall.cli.combine.generated;

import java.util.List;

/** What a table is about. */
enum Kind {
    SALES,
    EXPENSES,
    STATEMENT,
    STOCK,
    BUDGET,
    CHANNELS;

    List<Field> columns() {
        return switch (this) {
            case SALES ->
                List.of(
                        Field.DATE,
                        Field.DOCUMENT,
                        Field.PARTY,
                        Field.PRODUCT,
                        Field.QUANTITY,
                        Field.PRICE,
                        Field.AMOUNT);
            case EXPENSES -> List.of(Field.DOCUMENT, Field.DATE, Field.PARTY, Field.PURPOSE, Field.AMOUNT);
            case STATEMENT -> List.of(Field.DATE, Field.PARTY, Field.PURPOSE, Field.DOCUMENT, Field.AMOUNT);
            case STOCK -> List.of(Field.ARTICLE, Field.PRODUCT, Field.UNIT, Field.QUANTITY, Field.PRICE, Field.AMOUNT);
            case BUDGET -> List.of(Field.PURPOSE, Field.PLAN, Field.ACTUAL);
            case CHANNELS -> List.of(Field.PARTY, Field.SHOP, Field.ONLINE, Field.WHOLESALE);
        };
    }

    /** The column that names a row. It is never empty in a true row. */
    Field nameColumn() {
        return switch (this) {
            case SALES, EXPENSES, STATEMENT, CHANNELS -> Field.PARTY;
            case STOCK -> Field.PRODUCT;
            case BUDGET -> Field.PURPOSE;
        };
    }

    String title(Language language) {
        List<String> words = switch (this) {
            case SALES -> language.words("Sales journal", "Реестр продаж", "Verkaufsjournal");
            case EXPENSES -> language.words("Expenses", "Реестр расходов", "Ausgaben");
            case STATEMENT -> language.words("Account statement", "Выписка по счёту", "Kontoauszug");
            case STOCK -> language.words("Stock list", "Остатки товаров", "Lagerbestand");
            case BUDGET -> language.words("Budget report", "Исполнение бюджета", "Kostenübersicht");
            case CHANNELS -> language.words("Revenue by channel", "Выручка по каналам", "Umsatz nach Vertriebsweg");
        };
        return words.get(0);
    }
}
