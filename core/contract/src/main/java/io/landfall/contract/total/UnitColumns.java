package io.landfall.contract.total;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds by their titles the columns that give the currency or the unit of a number in each row. */
public final class UnitColumns {
    private static final Pattern CURRENCY = Pattern.compile("(?iuU)\\b(currency|ccy|curr|валют[аы]|währung)\\b");
    private static final Pattern UNIT = Pattern.compile(
            "(?iuU)^(units?|ед\\.?|единица|еи|einheit)$|\\b(uo ?m|units? of measure\\w*|ед\\w*\\W*изм\\w*|mengeneinheit)\\b");
    private static final Pattern OWN_UNIT = Pattern.compile(
            "(?iuU)[\\p{Sc}%]|\\b(руб|рублях|rub|usd|eur|gbp|kzt|uah|cny|chf|шт|pcs|кг|kg|hours|часы|часов)\\b");
    private static final Pattern PRICE =
            Pattern.compile("(?iuU)\\b(price|tariff|cost|цена|тариф|стоимость|\\w*preis)\\b");
    private static final Pattern MEASURED =
            Pattern.compile("(?iuU)\\b(weight|volume|stock|reading|вес|масса|объ[её]м|показани[ея])\\b");

    /** These are money beside a currency or a quantity, and otherwise quantities. */
    private static final Pattern EITHER =
            Pattern.compile("(?iuU)\\b(amount|total|value|balance|всего|приход|расход|остаток|значение)\\b");

    private final DatasetContract contract;
    private final List<Column> currencies;
    private final List<Column> units;

    /** Searches the titles once, for all numbers of a contract. */
    public UnitColumns(DatasetContract contract) {
        this.contract = contract;
        this.currencies = titled(contract, CURRENCY);
        this.units = titled(contract, UNIT);
    }

    /** The nearest column of currencies for money, or of units for a quantity. Empty if the number has one unit for all rows. */
    public static Optional<Column> of(DatasetContract contract, String number) {
        return new UnitColumns(contract).find(number);
    }

    /** The same for a number of its contract. */
    public Optional<Column> find(String number) {
        int place = contract.indexOf(number);
        if (place < 0 || (currencies.isEmpty() && units.isEmpty())) {
            return Optional.empty();
        }
        Column column = contract.columns().get(place);
        if (column.unit().isPresent() || has(column, OWN_UNIT) || SummedHeaders.isCode(column.title())) {
            return Optional.empty();
        }
        Optional<Column> currency = nearest(currencies, place);
        Optional<Column> unit = nearest(units, place);
        if (has(column, PRICE)) {
            return currency;
        }
        if (isQuantity(column)) {
            return unit;
        }
        boolean isMoney = SummedHeaders.isSummed(column.title());
        if (has(column, EITHER) || (!isMoney && contract.overview().sums().contains(number))) {
            return currency.or(() -> unit.filter(
                    any -> OverviewColumns.numbers(contract.columns()).stream().noneMatch(UnitColumns::isQuantity)));
        }
        return currency.filter(any -> isMoney);
    }

    /** Whether a header is that of a column of units. */
    public static boolean namesUnits(String header) {
        return UNIT.matcher(SummedHeaders.spaced(header)).find();
    }

    private static boolean isQuantity(Column column) {
        return SummedHeaders.isQuantity(column.title()) || has(column, MEASURED);
    }

    /** Of two at the same distance, the one that follows the number. */
    private Optional<Column> nearest(List<Column> columns, int place) {
        return columns.stream()
                .min(Comparator.comparingDouble(column -> Math.abs(contract.indexOf(column.name()) - place - 0.25)));
    }

    private static List<Column> titled(DatasetContract contract, Pattern title) {
        return OverviewColumns.categories(contract.columns()).stream()
                .filter(column -> has(column, title))
                .filter(column -> column.type() instanceof ColumnType.Text || SummedHeaders.isCode(column.title()))
                .toList();
    }

    private static boolean has(Column column, Pattern words) {
        return words.matcher(SummedHeaders.spaced(column.title())).find();
    }
}
