package io.landfall.cli.combine.generated;

import java.util.List;

/** What the files of a generated folder are, and how they relate. */
enum Story {
    /** Dated expenses, one file for each month. */
    MONTHLY(24, "additions", Field.AMOUNT),
    /** Each week, a statement of the last two weeks. */
    OVERLAPPING(15, "overlapping", Field.AMOUNT),
    /** Each file has all orders so far. */
    CUMULATIVE(15, "cumulative", Field.AMOUNT),
    /** The sales of each month by product. The rows have no dates. */
    LISTS(18, "additions", Field.AMOUNT),
    /** The whole stock of a day. */
    STOCK(15, "snapshots", Field.QUANTITY),
    /** The price list of each month. */
    PRICES(7, "snapshots", Field.PRICE),
    /** Two rigs that record at the same times. */
    RIGS(6, "additions", Field.TEMPERATURE);

    private final int percent;
    private final String series;
    private final Field figure;

    Story(int percent, String series, Field figure) {
        this.percent = percent;
        this.series = series;
        this.figure = figure;
    }

    static Story draw(Sheet dice) {
        int rest = dice.between(0, 99);
        for (Story story : values()) {
            rest -= story.percent;
            if (rest < 0) {
                return story;
            }
        }
        throw new IllegalStateException("The shares of the stories must add up to 100");
    }

    String series() {
        return series;
    }

    /** The figure that revisions change, and whose totals are compared. */
    Field figure() {
        return figure;
    }

    boolean hasEvents() {
        return this == MONTHLY || repeatsRows();
    }

    boolean repeatsRows() {
        return this == OVERLAPPING || this == CUMULATIVE;
    }

    boolean hasItems() {
        return this == LISTS || this == STOCK || this == PRICES;
    }

    /** The word in the names of its files. */
    String stem(Language language) {
        List<String> words = switch (this) {
            case MONTHLY -> language.words("expenses", "расходы", "Ausgaben");
            case OVERLAPPING -> language.words("statement", "выписка", "Kontoauszug");
            case CUMULATIVE -> language.words("orders", "заказы", "Aufträge");
            case LISTS -> language.words("sales", "продажи", "Umsatz");
            case STOCK -> language.words("stock", "остатки", "Lagerbestand");
            case PRICES -> language.words("prices", "цены", "Preisliste");
            case RIGS -> language.words("run", "испытание", "Messung");
        };
        return words.get(0);
    }
}
