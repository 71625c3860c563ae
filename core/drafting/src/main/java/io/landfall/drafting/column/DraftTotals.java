package io.landfall.drafting.column;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.drafting.value.AmountHeaders;
import io.landfall.drafting.value.ColumnDraft;
import io.landfall.drafting.value.ColumnDraft.Values;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnProfile.Sign;
import io.landfall.format.bank.BankFormat;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Proposes what the totals of a table are made of, and the language of its reports. */
public final class DraftTotals {
    private static final Pattern REMARK = Pattern.compile(
            "(?iuU)\\b(comments?|notes?|remarks?|memo|unit|uom|коммент\\w*|примечани\\w*|замет\\w*|ед|единица|bemerkung|kommentar)\\b");
    private static final Pattern GROUP = Pattern.compile(
            "(?iuU)\\b(category|group|product|item|shop|store|region|department|branch"
                    + "|категория|группа|товар|номенклатура|услуга|статья|магазин|регион|отдел|филиал|подразделение|kategorie|artikel|filiale)\\b");

    private DraftTotals() {}

    /** How well a column of texts groups rows: 0 if not at all. Codes, comments and mostly empty columns don't. */
    static int fitnessAsCategory(ColumnProfile column) {
        long values = column.count(Sign.VALUE);
        String header = Vocabulary.wordsOf(column.header);
        if (column.words.size() < 2
                || 4 * column.count(Sign.EMPTY) > values
                || 2 * column.count(Sign.NUMBER) > values
                || REMARK.matcher(header).find()
                || SummedHeaders.isCode(column.header)
                || Vocabulary.occursIn(Meaning.CODE, header)
                || column.words.stream().allMatch(word -> word.matches("\\S*\\d{3}"))) {
            return 0;
        }
        return 1
                + (column.isUnique() ? 0 : 4)
                + (GROUP.matcher(header).find() ? 2 : 0)
                + (column.words.size() <= ColumnProfile.MOST_CHOICES ? 1 : 0);
    }

    public static Optional<String> category(List<ColumnDraft> columns) {
        return columns.stream()
                .filter(column -> column.fitnessAsCategory() > 0)
                .max(Comparator.comparingInt(ColumnDraft::fitnessAsCategory))
                .map(ColumnDraft::name);
    }

    public static List<String> sums(List<ColumnDraft> columns) {
        // The plain amount of a bank's documents would add receipts to payments.
        boolean hasSigned = columns.stream().anyMatch(column -> column.header().equals(BankFormat.SIGNED));
        return columns.stream()
                .filter(column -> !hasSigned || column.header().equals(BankFormat.SIGNED))
                .filter(column -> column.type().logicalType().matches("number|integer"))
                .filter(column ->
                        !Set.of(Values.KEY, Values.PERCENTS, Values.FRACTIONS).contains(column.values()))
                .filter(column -> SummedHeaders.isSummed(column.header() + " " + column.unit())
                        || (column.type().logicalType().equals("integer") && countsEvents(column.header())))
                .map(ColumnDraft::name)
                .toList();
    }

    /** Whether a year to date is added up, and there are neither plain sums nor stocks. */
    public static boolean hasOnlyYearsToDate(DatasetContract contract) {
        return !contract.overview().summaries().yearToDate().isEmpty()
                && contract.overview().sums().isEmpty()
                && OverviewColumns.numbers(contract.columns()).stream()
                        .noneMatch(column -> AmountHeaders.isStock(column.title()));
    }

    static boolean countsEvents(String header) {
        return Vocabulary.occursIn(Meaning.COUNTED, header) && !SummedHeaders.isNeverSummed(header);
    }

    /** Whether most headers are Russian. English headers say nothing about their readers. */
    public static boolean isRussian(List<ColumnDraft> columns) {
        return columns.stream().noneMatch(column -> column.header().matches(".*[\\p{IsCyrillic}&&[^А-яЁё]].*"))
                && 2
                                * columns.stream()
                                        .filter(column -> column.header().matches(".*[А-я].*"))
                                        .count()
                        > columns.size();
    }
}
