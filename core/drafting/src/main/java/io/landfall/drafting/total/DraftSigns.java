package io.landfall.drafting.total;

import io.landfall.contract.dataset.SignRule;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.drafting.column.DraftColumns;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.value.ColumnDraft;
import io.landfall.drafting.value.ColumnDraft.Values;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.drafting.value.Readings;
import io.landfall.format.record.Row;
import io.landfall.format.value.SideWords;
import io.landfall.format.value.SideWords.Pair;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the amounts whose sign stands in a column of its own, as in {@code 12.50, Debit}. A journal keeps both sides as they are
 * written: with signs, its total would always be 0.
 */
public final class DraftSigns {
    /** Fewer postings may balance by chance, unless they name their accounts. */
    private static final int MIN_POSTINGS = 4;

    /** The entries of a long journal end, and so balance, at least once in so many rows. */
    private static final int MAX_ENTRY_ROWS = 10;

    /** One amount, or one in so many, may have no word, as an opening balance does. */
    private static final int FEW = 10;

    private static final double HALF_CENT = 0.005;

    /** An amount that is not zero, with the sign of its word or 0. */
    private record Posting(double amount, int sign) {}

    private final List<ColumnDraft> drafts;
    private final DraftColumns columns;
    private final List<FileSample> files;

    public DraftSigns(List<ColumnDraft> drafts, DraftColumns columns, List<FileSample> files) {
        this.drafts = drafts;
        this.columns = columns;
        this.files = files;
    }

    /** One for each such amount. */
    public List<Edit> edits() {
        List<SignRule> sides =
                drafts.stream().flatMap(column -> rule(column).stream()).toList();
        List<Edit> edits = new ArrayList<>();
        for (ColumnDraft amount : sides.isEmpty() ? List.<ColumnDraft>of() : amounts()) {
            sides.stream()
                    .min(Comparator.comparingDouble(side -> distance(amount, side)))
                    .flatMap(side -> edit(amount, side))
                    .ifPresent(edits::add);
        }
        return edits;
    }

    /** Of two neighbours, the one that follows the amount is nearer. */
    private double distance(ColumnDraft amount, SignRule side) {
        int place = drafts.stream().map(ColumnDraft::name).toList().indexOf(side.column());
        return Math.abs(place - drafts.indexOf(amount) - 0.25);
    }

    /** The rule that a column gives, if it has only such words. Letters, or one side alone, need a header that confirms them. */
    private Optional<SignRule> rule(ColumnDraft column) {
        List<String> words = columns.merged(column.name()).stream()
                .flatMap(profile -> profile.words.stream())
                .filter(word -> isOfPair(SideWords.ALL, word) || !Vocabulary.isMissing(word))
                .toList();
        if (!column.type().logicalType().equals("string")
                || words.isEmpty()
                || !words.stream().allMatch(word -> isOfPair(SideWords.ALL, word))
                || Vocabulary.occursIn(Meaning.MEANS_OF_PAYMENT, column.header())
                || Vocabulary.occursIn(Meaning.LEVEL, column.header())) {
            return Optional.empty();
        }
        SignRule all = new SignRule(
                column.name(),
                SideWords.ALL.stream().map(Pair::negative).toList(),
                SideWords.ALL.stream().map(Pair::positive).toList(),
                false);
        List<String> negative =
                words.stream().filter(word -> all.signOf(word) < 0).toList();
        List<String> positive =
                words.stream().filter(word -> all.signOf(word) > 0).toList();
        boolean areClear = words.stream().allMatch(word -> isOfPair(SideWords.CLEAR, word));
        boolean hasBoth = !negative.isEmpty() && !positive.isEmpty();
        boolean isNamed = namesBothSides(column.header())
                || ((hasBoth || areClear) && Vocabulary.occursIn(Meaning.DIRECTION, column.header()));
        return isNamed || (hasBoth && areClear)
                ? Optional.of(new SignRule(
                        column.name(),
                        negative.isEmpty() ? opposites(positive) : negative,
                        positive.isEmpty() ? opposites(negative) : positive,
                        false))
                : Optional.empty();
    }

    private static boolean isOfPair(List<Pair> pairs, String text) {
        String word = SignRule.normalised(text);
        return pairs.stream()
                .anyMatch(
                        pair -> pair.negative().equals(word) || pair.positive().equals(word));
    }

    private static boolean namesBothSides(String header) {
        List<String> words = List.of(Vocabulary.wordsOf(header).split(" ", -1));
        return SideWords.ALL.stream()
                .anyMatch(pair -> (words.contains(pair.negative()) && words.contains(pair.positive()))
                        || words.contains(pair.negative() + pair.positive())
                        || words.contains(pair.positive() + pair.negative()));
    }

    /** The words that later files will have for the side that these lack. */
    private static List<String> opposites(List<String> texts) {
        return texts.stream()
                .map(SignRule::normalised)
                .flatMap(word -> SideWords.ALL.stream()
                        .filter(pair ->
                                pair.negative().equals(word) || pair.positive().equals(word))
                        .map(pair -> pair.negative().equals(word) ? pair.positive() : pair.negative()))
                .distinct()
                .toList();
    }

    /** Those that are called amounts, or else the only one of money. None if debits and credits have columns of their own. */
    private List<ColumnDraft> amounts() {
        List<ColumnDraft> numbers = drafts.stream()
                .filter(column -> column.type().logicalType().matches("number|integer")
                        && column.unpivot().isEmpty()
                        && !Set.of(Values.KEY, Values.PERCENTS, Values.FRACTIONS)
                                .contains(column.values()))
                .toList();
        if (isInHeaders(Meaning.DEBIT, numbers) && isInHeaders(Meaning.CREDIT, numbers)) {
            return List.of();
        }
        List<ColumnDraft> flows = numbers.stream()
                .filter(column -> Stream.of(Meaning.LEVEL, Meaning.RUNNING, Meaning.RATIO, Meaning.CHARGE)
                        .noneMatch(meaning -> Vocabulary.occursIn(meaning, column.header())))
                .filter(column -> !Vocabulary.occursIn(Meaning.QUANTITY, column.header()))
                .toList();
        List<ColumnDraft> named = flows.stream()
                .filter(column -> Vocabulary.occursIn(Meaning.AMOUNT, column.header()))
                .toList();
        List<ColumnDraft> money = flows.stream()
                .filter(column -> mayBeMoney(columns.merged(column.name()).orElseThrow()))
                .toList();
        return named.isEmpty() && money.size() == 1 ? money : named;
    }

    private static boolean mayBeMoney(ColumnProfile column) {
        return ColumnTypes.isMoney(column) || (column.unit.isEmpty() && column.sizes().scale == 2);
    }

    private static boolean isInHeaders(Meaning meaning, List<ColumnDraft> columns) {
        return columns.stream().anyMatch(column -> Vocabulary.occursIn(meaning, column.header()));
    }

    private Optional<Edit> edit(ColumnDraft amount, SignRule side) {
        List<List<Posting>> ofTables = new ArrayList<>();
        boolean isJournal = true;
        for (FileSample file : files) {
            for (FileSample.Table table : file.tables()) {
                Optional<List<Row>> whole = file.everyRow(table);
                List<Posting> postings =
                        postings(table, whole.orElse(table.rows().head()), amount, side);
                ofTables.add(postings);
                isJournal &= postings.isEmpty() || isJournal(postings, whole.isPresent());
            }
        }
        // Files that have their signs already are rejected under the rule. Without it, they would be added to files
        // that have none.
        List<Posting> all = ofTables.stream()
                .filter(postings -> !areSigned(postings) && postings.stream().anyMatch(posting -> posting.sign != 0))
                .flatMap(List::stream)
                .toList();
        long unsigned = all.stream().filter(posting -> posting.sign == 0).count();
        if (isJournal || all.isEmpty() || unsigned > Math.max(1, all.size() / FEW)) {
            return Optional.empty();
        }
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("column", side.column());
        value.put("negative", side.negative());
        value.put("positive", side.positive());
        if (columns.merged(amount.name()).orElseThrow().sizes().least < 0
                && ofTables.stream().noneMatch(DraftSigns::areSigned)) {
            value.put("reversals", true);
        }
        return Optional.of(Edit.of(amount.name(), Attribute.SIGN, value));
    }

    private List<Posting> postings(FileSample.Table table, List<Row> rows, ColumnDraft amount, SignRule side) {
        Optional<ColumnProfile> numbers = columns.in(table, amount.name());
        Optional<ColumnProfile> words = columns.in(table, side.column());
        List<Posting> postings = new ArrayList<>();
        for (Row row : numbers.isEmpty() ? List.<Row>of() : rows) {
            double value = Readings.number(row, numbers.orElseThrow());
            if (value != 0 && !Double.isNaN(value)) {
                postings.add(new Posting(value, words.isEmpty() ? 0 : side.signOf(row.text(words.get().field))));
            }
        }
        return postings;
    }

    /** Whether most amounts of one side are negative already. A few are reversals. */
    private static boolean areSigned(List<Posting> postings) {
        return Stream.of(-1, 1)
                .map(sign -> postings.stream()
                        .filter(posting -> posting.sign == sign)
                        .toList())
                .anyMatch(side ->
                        2 * side.stream().filter(posting -> posting.amount < 0).count() > side.size());
    }

    private boolean isJournal(List<Posting> postings, boolean isWhole) {
        double balance = 0;
        int entries = 0;
        for (Posting posting : postings) {
            balance += posting.sign * posting.amount;
            entries += Math.abs(balance) < HALF_CENT ? 1 : 0;
        }
        return (postings.size() >= MIN_POSTINGS || isInHeaders(Meaning.DOTTED_CODE, drafts))
                && (isWhole ? Math.abs(balance) < HALF_CENT : entries * MAX_ENTRY_ROWS >= postings.size());
    }
}
