package io.landfall.contract.internal.weight;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.summary.Summaries;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the quantity that belongs to a price. Weighted by it, the mean price is the amount divided by the quantity. */
public final class PriceWeights {
    private static final Pattern PRICE = Pattern.compile("(?iuU)\\b(price|tariff|unit cost|цена|тариф|\\w*preis)\\b");

    private PriceWeights() {}

    /** The declared weight. For a price without a total: the only quantity that is added up, or else the only one beside it. */
    public static Optional<String> of(DatasetContract contract, String column) {
        Summaries declared = contract.overview().summaries();
        if (declared.means().containsKey(column)) {
            return Optional.of(declared.means().get(column));
        }
        int place = contract.indexOf(column);
        if (place < 0
                || Stream.of(contract.overview().sums(), declared.first(), declared.last(), declared.averaged())
                        .anyMatch(totals -> totals.contains(column))
                || !isPrice(contract.columns().get(place))) {
            return Optional.empty();
        }
        List<String> quantities = contract.overview().sums().stream()
                .filter(name -> contract.indexOf(name) >= 0 && SummedHeaders.isQuantity(contract.titleOf(name)))
                .toList();
        List<String> nearest = quantities.stream()
                .filter(name -> quantities.size() == 1 || Math.abs(contract.indexOf(name) - place) == 1)
                .toList();
        return nearest.size() == 1 ? Optional.of(nearest.get(0)) : Optional.empty();
    }

    private static boolean isPrice(Column column) {
        String title = column.title();
        return PRICE.matcher(SummedHeaders.spaced(title)).find()
                && !SummedHeaders.isSummed(title)
                && !SummedHeaders.isCode(title);
    }
}
