package io.landfall.drafting.total;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.drafting.column.DraftColumns;
import io.landfall.drafting.column.DraftTotals;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.drafting.sample.DraftChannels;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.Stated;
import io.landfall.drafting.total.SampledNumbers.Product;
import io.landfall.drafting.value.AmountHeaders;
import io.landfall.drafting.value.ColumnDraft;
import io.landfall.drafting.value.ColumnDraft.Values;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnProfile.Sign;
import io.landfall.format.bank.BankFormat;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the columns that a draft adds up: those that a person states, or else those with {@link TotalSign}s. The one with the highest
 * score is the dataset's total. Prices, codes and readings are never added up, and stocks only within a snapshot.
 */
public final class SummedColumns {
    private static final String OVERVIEW = "landfall.overview";

    /** Digits of one such width may be years or codes. */
    private static final int MIN_CODE_WIDTH = 4;

    /** Shares of the rows that fill a column. */
    private static final double SPARSE = 0.1;

    private static final double FEW = 0.25;
    private static final double MOSTLY = 0.5;

    /** Among so many headers of numbers, one in twenty has a word such as "count" by chance. */
    private static final int MANY_NUMBERS = 100;

    private static final int HEADERS_PER_CHANCE = 20;

    private final Stated stated;
    private final List<ColumnDraft> numbers;
    private final DraftColumns columns;
    private final SampledNumbers sample;
    private final List<String> summedByHeader;
    private final List<String> balances;
    private final List<Product> products;
    private final List<ColumnDraft> withOwnTotal;

    public SummedColumns(List<ColumnDraft> drafts, DraftColumns columns, List<FileSample> files, Stated stated) {
        this.stated = stated;
        this.columns = columns;
        this.numbers = drafts.stream()
                .filter(column -> column.type().logicalType().matches("number|integer"))
                .toList();
        this.sample = new SampledNumbers(numbers, columns, files);
        this.summedByHeader = DraftTotals.sums(numbers);
        this.balances = names(numbersWhere(sample::isBalance));
        this.products = sample.products();
        this.withOwnTotal = numbersWhere(sample::hasOwnTotal);
    }

    private List<ColumnDraft> numbersWhere(Predicate<ColumnDraft> wanted) {
        return numbers.stream().filter(wanted).toList();
    }

    private static List<String> names(List<ColumnDraft> some) {
        return some.stream().map(ColumnDraft::name).toList();
    }

    private static String header(ColumnDraft column) {
        return column.header() + " " + column.unit();
    }

    /**
     * For a form, a recording, or a table whose series is open: the stated sums, or else those of the document without running
     * balances. A table that has none of the stated columns keeps its own: a folder may have tables of several kinds.
     */
    public String withStatedSums(String yaml) {
        if (stated.sums().isEmpty() && balances.isEmpty()) {
            return yaml;
        }
        DatasetContract contract = DraftYaml.read(yaml);
        List<String> guessed = contract.overview().sums();
        List<String> sums = stated(contract)
                .orElseGet(() -> contract.overview().summaries().form().isPresent()
                        ? guessed
                        : guessed.stream()
                                .filter(name -> !balances.contains(name))
                                .toList());
        return sums.equals(guessed) ? yaml : withSums(yaml, sums);
    }

    private Optional<List<String>> stated(DatasetContract contract) {
        return stated.sums()
                .map(given -> given.stream()
                        .flatMap(name -> Stated.column(name, OverviewColumns.numbers(contract.columns())).stream())
                        .map(Column::name)
                        .distinct()
                        .toList())
                .filter(found -> !found.isEmpty() || stated.sums().orElseThrow().isEmpty());
    }

    private static String withSums(String yaml, List<String> sums) {
        return DraftYaml.edited(yaml, List.of(Edit.of("", Attribute.SUMS, sums)));
    }

    public String withSumsForSeries(String yaml) {
        DatasetContract contract = DraftYaml.read(yaml);
        TotalRules rules = TotalRules.of(contract);
        Optional<List<String>> given = stated(contract);
        List<ColumnDraft> running = hasOneDateInEachFile(rules)
                ? numbersWhere(column -> isRunningTotal(column)
                        && given.map(names -> names.contains(column.name())).orElse(true))
                : List.of();
        List<String> sums = new ArrayList<>(given.orElseGet(() -> names(summed(rules))));
        sums.removeAll(names(running));
        String summed = Set.copyOf(sums).equals(Set.copyOf(contract.overview().sums())) ? yaml : withSums(yaml, sums);
        return withRunningTotals(
                given.isPresent() || sums.size() < 2 ? summed : withMainTotal(summed, rules),
                running.stream()
                        .filter(column -> given.isPresent()
                                || !Vocabulary.occursIn(Meaning.YEAR_TO_DATE, column.header())
                                || sample.keepsItems())
                        .toList());
    }

    private boolean hasOneDateInEachFile(TotalRules rules) {
        return !rules.isSnapshots()
                && rules.time()
                        .filter(time -> sample.isOnceInEachFile(time)
                                || rules.contract()
                                        .series()
                                        .flatMap(SeriesRules::dateColumn)
                                        .equals(Optional.of(time)))
                        .isPresent();
    }

    /** Whether a column grows from file to file, as a year to date does, and not from row to row, as a balance does. */
    private boolean isRunningTotal(ColumnDraft column) {
        return AmountHeaders.isRunning(column.header())
                && isFigure(column)
                && !AmountHeaders.namesNoAmount(header(column))
                && !balances.contains(column.name());
    }

    private String withRunningTotals(String yaml, List<ColumnDraft> running) {
        if (running.isEmpty()) {
            return yaml;
        }
        return withOverview(
                yaml,
                overview -> running.forEach(column -> {
                    boolean isYearly = Vocabulary.occursIn(Meaning.YEAR_TO_DATE, column.header())
                            && sample.followsCalendarYears(column);
                    overview.withArray(isYearly ? "yearToDate" : "last").add(column.name());
                }));
    }

    /** With equal scores, money comes before quantities, and then the words decide as in any contract. Without such words, the largest sum does. */
    private String withMainTotal(String yaml, TotalRules rules) {
        List<String> byWords = DraftYaml.read(yaml).overview().sums();
        Comparator<ColumnDraft> order = Comparator.comparingInt(
                        (ColumnDraft column) -> -TotalSign.score(signs(column, rules, byWords)))
                .thenComparing(column ->
                        SampledNumbers.namesQuantity(column) && !Vocabulary.occursIn(Meaning.AMOUNT, column.header()))
                .thenComparingDouble(column -> isRanked(column) ? Double.NEGATIVE_INFINITY : -sample.size(column))
                .thenComparingInt(column -> byWords.indexOf(column.name()));
        return numbersWhere(column -> byWords.contains(column.name())).stream()
                .min(order)
                .filter(leader -> !leader.name().equals(byWords.get(0)))
                .map(leader -> withOverview(yaml, overview -> overview.put("total", leader.name())))
                .orElse(yaml);
    }

    private boolean isRanked(ColumnDraft column) {
        return summedByHeader.contains(column.name()) || SummedHeaders.isStock(header(column));
    }

    private static String withOverview(String yaml, Consumer<ObjectNode> change) {
        ContractEditor editor = new ContractEditor(yaml.getBytes(StandardCharsets.UTF_8));
        ObjectNode overview = editor.property(editor.root(), OVERVIEW) instanceof ObjectNode known
                ? known
                : editor.root().objectNode();
        change.accept(overview);
        editor.setProperty(editor.root(), OVERVIEW, overview);
        return new String(editor.document(), StandardCharsets.UTF_8);
    }

    private Set<TotalSign> signs(ColumnDraft column, TotalRules rules, List<String> byWords) {
        Set<TotalSign> signs = EnumSet.noneOf(TotalSign.class);
        for (TotalSign sign : TotalSign.values()) {
            boolean holds = switch (sign) {
                case OWN_TOTAL -> withOwnTotal.contains(column);
                case LARGEST_AMOUNT -> isLargestAmount(column, byWords);
                case PRODUCT -> isProduct(column);
                case CURRENCY -> AmountHeaders.hasCurrency(header(column));
                case WORD -> hasWord(column, rules);
                case SPARSE ->
                    filled(column) < SPARSE
                            && numbersWhere(other -> byWords.contains(other.name())).stream()
                                    .anyMatch(other -> filled(other) > MOSTLY);
                case SIDE_AMOUNT -> AmountHeaders.isSideAmount(column.header());
            };
            if (holds) {
                signs.add(sign);
            }
        }
        return signs;
    }

    /** "Amount" beside "Amount CHF" is the same money in several currencies. */
    private boolean isLargestAmount(ColumnDraft column, List<String> byWords) {
        return column.name().equals(byWords.get(0))
                && summedByHeader.contains(column.name())
                && !SampledNumbers.namesQuantity(column)
                && numbersWhere(other -> byWords.contains(other.name()) && !other.equals(column)).stream()
                        .filter(other -> !SampledNumbers.namesQuantity(other))
                        .allMatch(other -> sample.size(other) <= sample.size(column)
                                && !other.header().startsWith(column.header()));
    }

    /**
     * A column is added up if its header names an amount, or if it is a quantity times a price. A total line adds further columns only
     * if it confirms none of these amounts, since a summed column rejects rows with odd values. Beside stocks, it adds none.
     */
    private List<ColumnDraft> summed(TotalRules rules) {
        if (numbers.stream().anyMatch(column -> column.header().equals(BankFormat.SIGNED))) {
            return numbersWhere(column -> summedByHeader.contains(column.name()));
        }
        List<ColumnDraft> sums = new ArrayList<>(numbersWhere(column -> !balances.contains(column.name())
                && !isCode(column)
                && !isPrice(column)
                && (hasWord(column, rules) || (isProduct(column) && addsUp(column, rules)))));
        if (sums.stream().filter(withOwnTotal::contains).allMatch(SummedColumns::accompaniesAmount)
                && (rules.isSnapshots()
                        || numbersWhere(column -> AmountHeaders.isLevel(header(column)))
                                .isEmpty())) {
            withOwnTotal.stream()
                    .filter(column -> !sums.contains(column) && !isPrice(column))
                    .filter(column -> addsUp(column, rules) && !AmountHeaders.namesNoAmount(header(column)))
                    .forEach(sums::add);
        }
        if (haveOnlyWords(sums) && (areBesideStock(sums, rules) || areNamedByChance(sums))) {
            return List.of();
        }
        if (!sums.stream().allMatch(SummedColumns::accompaniesAmount) || numbers.size() > SampledNumbers.MAX_NUMBERS) {
            return Collections.unmodifiableList(sums);
        }
        List<ColumnDraft> others = numbersWhere(column -> !sums.contains(column) && mayBeAmount(column));
        if (rules.time().isPresent() && !rules.isSnapshots()) {
            sums.addAll(byValues(others, !sums.isEmpty()));
        }
        return wouldLeadWrongly(sums, others) ? List.of() : Collections.unmodifiableList(sums);
    }

    private boolean haveOnlyWords(List<ColumnDraft> sums) {
        return sums.stream()
                .noneMatch(column -> withOwnTotal.contains(column)
                        || isProduct(column)
                        || AmountHeaders.hasCurrency(header(column))
                        || Vocabulary.occursIn(Meaning.SUM_OF_MONEY, header(column)));
    }

    /** An undated list of stocks is not about the movements that a few of its rows have. */
    private boolean areBesideStock(List<ColumnDraft> sums, TotalRules rules) {
        return rules.time().isEmpty()
                && sums.stream().mapToDouble(this::filled).sum() < FEW
                && numbersWhere(column -> AmountHeaders.isStock(header(column))).stream()
                        .anyMatch(stock -> filled(stock) > MOSTLY);
    }

    private boolean areNamedByChance(List<ColumnDraft> sums) {
        return numbers.size() >= MANY_NUMBERS
                && HEADERS_PER_CHANCE * sums.size() <= numbers.size()
                && sums.stream().allMatch(column -> column.type().logicalType().equals("integer"));
    }

    /** The share of the rows that have a value. A column that a cross table gives has one in all. */
    private double filled(ColumnDraft column) {
        return columns.merged(column.name())
                .map(profile -> (double) profile.count(Sign.VALUE)
                        / Math.max(1, profile.count(Sign.VALUE) + profile.count(Sign.EMPTY)))
                .orElse(1.0);
    }

    /**
     * For dated rows in which nothing else shows an amount: the numbers with a currency or an additive unit, or else the only ones that
     * vary as amounts do. Beside quantities and side amounts, only decimals that are new from row to row count.
     */
    private List<ColumnDraft> byValues(List<ColumnDraft> possible, boolean hasSums) {
        List<ColumnDraft> only = possible.size() == 1 && sample.variesFreely(possible.get(0)) ? possible : List.of();
        if (hasSums) {
            return only.stream().filter(sample::isAlwaysNew).toList();
        }
        List<ColumnDraft> withUnit = possible.stream()
                .filter(column -> AmountHeaders.isAdditive(column.unit()) || AmountHeaders.hasCurrency(column.header()))
                .toList();
        return withUnit.isEmpty() ? only : withUnit;
    }

    /** Side amounts are the total only of a table that has no larger money. */
    private boolean wouldLeadWrongly(List<ColumnDraft> sums, List<ColumnDraft> others) {
        double largest = sums.stream().mapToDouble(sample::size).max().orElse(0);
        return sums.stream().allMatch(column -> AmountHeaders.isSideAmount(column.header()))
                && others.stream()
                        .filter(column -> column.type().logicalType().equals("number")
                                || Vocabulary.occursIn(Meaning.AMOUNT, column.header()))
                        .anyMatch(column -> sample.size(column) > largest);
    }

    private boolean hasWord(ColumnDraft column, TotalRules rules) {
        String header = header(column);
        if (AmountHeaders.isLevel(header) && !rules.isSnapshots()) {
            return false;
        }
        if (summedByHeader.contains(column.name())) {
            return true;
        }
        return isFigure(column)
                && !AmountHeaders.namesNoAmount(header)
                && (Vocabulary.occursIn(Meaning.SUM_OF_MONEY, header)
                        || (rules.isSnapshots()
                                && (AmountHeaders.isLevel(header)
                                        || SummedHeaders.isSummed(header)
                                        || (Vocabulary.occursIn(Meaning.CASES, header)
                                                && column.type().logicalType().equals("integer")))));
    }

    /** "Extended price" needs a quantity that is named so: the price of a pack is a product, too. */
    private boolean isProduct(ColumnDraft column) {
        return products.stream()
                .filter(product -> product.amount().equals(column))
                .anyMatch(product -> SampledNumbers.namesQuantity(product.quantity())
                        ? !AmountHeaders.namesNoAmountBesidePrice(header(column))
                        : !AmountHeaders.namesNoAmount(header(column))
                                && (AmountHeaders.isStock(product.quantity().header())
                                        || Vocabulary.occursIn(
                                                Meaning.MONEY, product.price().header())
                                        || AmountHeaders.hasCurrency(header(product.price()))));
    }

    /** As "Cost" is, if "Total" is that times "Quantity". */
    private boolean isPrice(ColumnDraft column) {
        return !SampledNumbers.namesQuantity(column)
                && !AmountHeaders.isStock(column.header())
                && products.stream()
                        .anyMatch(product -> product.price().equals(column)
                                && SampledNumbers.namesQuantity(product.quantity())
                                && isProduct(product.amount()));
    }

    /** As "Sales order" and "Budget year" are, although they have the word of an amount. */
    private boolean isCode(ColumnDraft column) {
        ColumnProfile profile = columns.merged(column.name()).orElseThrow();
        boolean areYears = Vocabulary.occursIn(Meaning.PERIOD, column.header())
                && profile.sizes().least >= 1990
                && profile.sizes().most <= 2100;
        return hasOnlyDigits(profile) && (areYears || AmountHeaders.endsAsCode(column.header()));
    }

    private static boolean hasOnlyDigits(ColumnProfile profile) {
        return profile.count(Sign.DIGITS) == profile.count(Sign.NUMBER);
    }

    private static boolean isFigure(ColumnDraft column) {
        return !Set.of(Values.KEY, Values.PERCENTS, Values.FRACTIONS).contains(column.values())
                && !AmountHeaders.isCode(column.header());
    }

    /** Whether nothing in its header forbids a sum that arithmetic suggests. */
    private boolean addsUp(ColumnDraft column, TotalRules rules) {
        return isFigure(column)
                && !balances.contains(column.name())
                && !AmountHeaders.namesCodeOrReading(column.header())
                && (rules.isSnapshots() || !isStockOrRunning(header(column)));
    }

    private static boolean isStockOrRunning(String header) {
        return AmountHeaders.isLevel(header)
                || Stream.of(Meaning.RUNNING, Meaning.STANDING).anyMatch(kind -> Vocabulary.occursIn(kind, header));
    }

    private static boolean accompaniesAmount(ColumnDraft column) {
        return SummedHeaders.isQuantity(column.header()) || AmountHeaders.isSideAmount(column.header());
    }

    private boolean mayBeAmount(ColumnDraft column) {
        ColumnProfile profile = columns.merged(column.name()).orElseThrow();
        String header = header(column);
        boolean hasOneWidth = hasOnlyDigits(profile)
                && profile.lengths.cardinality() == 1
                && profile.lengths.length() > MIN_CODE_WIDTH;
        return !column.header().isEmpty()
                && column.unpivot().isEmpty()
                && isFigure(column)
                && !isCode(column)
                && !SummedHeaders.isNeverSummed(header)
                && !isStockOrRunning(header)
                && Stream.of(Meaning.LEVEL, Meaning.MEASURED, Meaning.COORDINATE)
                        .noneMatch(meaning -> Vocabulary.occursIn(meaning, header))
                && (AmountHeaders.isAdditive(column.unit()) || !(hasOneWidth || DraftChannels.isPhysical(profile)))
                && !balances.contains(column.name())
                && !sample.onlyRises(column.name());
    }
}
