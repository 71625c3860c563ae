package io.landfall.drafting.total;

import java.util.Set;

/**
 * The evidence that a column of numbers is the total that people want, with its weight. Each sign for a column outweighs all weaker
 * ones together, so arithmetic comes before currency, and currency before words alone.
 */
enum TotalSign {
    /** The file's own total line states the sum of its rows. */
    OWN_TOTAL(16),
    /** Words call it the amount, and it is the largest sum. A product or a currency beside it is that of a weight, a cost or a rate. */
    LARGEST_AMOUNT(8),
    /** It is a price times a quantity. */
    PRODUCT(4),
    /** Its header or its cells name a currency. */
    CURRENCY(2),
    /** Its header names an amount, a quantity or counted events; in snapshots also a stock or a running count. */
    WORD(1),
    /** Few rows fill it, and most fill another sum. Its words alone don't make it the total. */
    SPARSE(-9),
    /** A discount, a fine, a fee or a tax. It is added up, but comes after all other sums. */
    SIDE_AMOUNT(-32);

    private final int weight;

    TotalSign(int weight) {
        this.weight = weight;
    }

    static int score(Set<TotalSign> signs) {
        return signs.stream().mapToInt(sign -> sign.weight).sum();
    }
}
