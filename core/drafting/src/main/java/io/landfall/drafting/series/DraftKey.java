package io.landfall.drafting.series;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.drafting.sample.Stated;
import io.landfall.format.value.Periods;
import io.landfall.format.value.Vocabulary;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The key that a person has stated, or that several files prove. A key rejects rows, so all rows must have been read: each has a
 * value that no other row of its file has, and a value that its sender repeats in another file belongs to the same row.
 *
 * @param columns empty if there is none
 * @param isPerSender whether two senders use the same values
 */
public record DraftKey(List<String> columns, boolean isStated, boolean isPerSender) {
    static final DraftKey NONE = new DraftKey(List.of(), false, false);

    private static final int MIN_VALUES = 15;

    /** Numbers that are issued in turn leave gaps of less than this on average. Amounts that are sorted leave larger ones. */
    private static final int MAX_GAP = 10;

    private static final Pattern REFERENCE = Pattern.compile("(?iuU)\\b(ref|reference|invoice|документ\\w*)\\b");
    private static final Pattern INTEGER = Pattern.compile("\\d{1,18}");

    /** Such as W5-001. A name has no digits, and an address has spaces. */
    private static final Pattern CODE = Pattern.compile("[\\p{L}\\d_/#.-]*\\d[\\p{L}\\d_/#-]*");

    private static final Pattern RANDOM = Pattern.compile("(?=.*\\d)(?=.*\\p{L})[\\w-]{16,}");

    /** A table that lacks a stated column keeps its own key: a folder may have tables of several kinds. */
    static DraftKey of(DatasetContract contract, List<SeenFile> files, DraftSenders senders, Stated stated) {
        Optional<List<String>> given = stated(contract, stated);
        if (given.isPresent()) {
            return new DraftKey(given.get(), !given.get().isEmpty(), false);
        }
        if (files.size() < 2 || !files.stream().allMatch(SeenFile::canBeProven)) {
            return NONE;
        }
        return contract.columns().stream()
                .filter(column -> column.type() instanceof ColumnType.Text || column.type() instanceof ColumnType.Int64)
                .filter(column -> isCalledSo(column) || mayBeKeyUnnamed(contract, column))
                .sorted(Comparator.comparing(column -> !isCalledSo(column)))
                .filter(column -> files.stream().allMatch(file -> identifiesRows(file, column)))
                .filter(column -> holdsAcross(contract, files, senders, column.name()))
                .filter(column -> areWhole(files) || ProveKey.holds(column.name(), files, senders))
                .findFirst()
                .map(column -> new DraftKey(List.of(column.name()), false, false))
                .orElse(NONE);
    }

    private static boolean areWhole(List<SeenFile> files) {
        return files.stream().allMatch(SeenFile::isWhole);
    }

    public static Optional<List<String>> stated(DatasetContract contract, Stated stated) {
        return stated.key()
                .filter(names -> names.stream()
                        .allMatch(
                                name -> Stated.column(name, contract.columns()).isPresent()))
                .map(names -> names.stream()
                        .map(name -> Stated.column(name, contract.columns())
                                .orElseThrow()
                                .name())
                        .distinct()
                        .toList());
    }

    private static boolean isCalledSo(Column column) {
        return SummedHeaders.isCode(column.source())
                || Vocabulary.occursIn(Vocabulary.Meaning.KEY, column.source())
                || REFERENCE.matcher(SummedHeaders.spaced(column.source())).find();
    }

    /** Without dates, the codes of items look like the numbers of documents. */
    private static boolean mayBeKeyUnnamed(DatasetContract contract, Column column) {
        return contract.overview().time().isPresent()
                && !contract.overview().sums().contains(column.name())
                && (column.type() instanceof ColumnType.Text || !SummedHeaders.isNeverSummed(column.source()));
    }

    private static boolean identifiesRows(SeenFile file, Column column) {
        if (!file.has(column.name())) {
            return false;
        }
        List<String> values = file.texts(column.name());
        return !values.contains("")
                && new HashSet<>(values).size() == values.size()
                && !countsLines(values)
                && (values.isEmpty() || isCalledSo(column) || areIssued(values));
    }

    /** Numbers without a gap that begin with one or two digits. */
    private static boolean countsLines(List<String> values) {
        return values.size() > 1 && values.get(0).matches("0|[1-9]\\d?") && meanGap(values) == 1;
    }

    /** Infinite unless the values are integers. */
    private static double meanGap(List<String> values) {
        if (!values.stream().allMatch(INTEGER.asMatchPredicate())) {
            return Double.POSITIVE_INFINITY;
        }
        long range = Long.parseLong(values.get(values.size() - 1)) - Long.parseLong(values.get(0));
        return Math.abs(range) / (double) Math.max(1, values.size() - 1);
    }

    /** Whether they were issued in turn, or are long and random. Other values may be unique by chance. */
    private static boolean areIssued(List<String> values) {
        if (values.stream().allMatch(RANDOM.asMatchPredicate())) {
            return true;
        }
        Comparator<String> order = Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());
        long rising = IntStream.range(1, values.size())
                .filter(row -> order.compare(values.get(row - 1), values.get(row)) < 0)
                .count();
        return 5 * Math.min(rising, values.size() - 1 - rising) < values.size()
                && values.stream().allMatch(CODE.asMatchPredicate())
                && !values.stream().allMatch(value -> !INTEGER.matcher(value).matches() && Periods.isPeriod(value))
                && (!INTEGER.matcher(values.get(0)).matches()
                        || (values.get(0).length() > 2 && meanGap(values) < MAX_GAP));
    }

    /** Without dates, the code of an item that each file lists looks like a row that is sent again. */
    private static boolean holdsAcross(
            DatasetContract contract, List<SeenFile> files, DraftSenders senders, String name) {
        Optional<String> time =
                contract.overview().time().filter(column -> files.stream().allMatch(file -> file.has(column)));
        Map<List<String>, Place> seen = new HashMap<>();
        int repeated = 0;
        int unlike = 0;
        for (SeenFile file : files) {
            List<String> values = file.texts(name);
            for (int row = 0; row < values.size(); row++) {
                Place now = new Place(file, row);
                Place before = seen.put(List.of(senders.of(file), values.get(row)), now);
                if (before == null) {
                    continue;
                }
                if (time.isEmpty() || !now.agrees(before, time.get())) {
                    return false;
                }
                repeated++;
                unlike += now.differsInAllTexts(before, List.of(name, time.get())) ? 1 : 0;
            }
        }
        return seen.size() >= MIN_VALUES && 2 * unlike <= repeated;
    }

    private record Place(SeenFile file, int row) {
        boolean agrees(Place other, String column) {
            return file.hashes(List.of(column))[row] == other.file.hashes(List.of(column))[other.row];
        }

        /** A text that is the same throughout a file, such as a currency or a status, shows nothing. */
        boolean differsInAllTexts(Place other, List<String> besides) {
            List<String> texts = file.labelsLike(other.file).stream()
                    .filter(column -> !besides.contains(column) && file.distinct(List.of(column)) > 1)
                    .toList();
            return !texts.isEmpty() && texts.stream().noneMatch(column -> agrees(other, column));
        }
    }

    /** This key with the scope that it needs among some senders. */
    DraftKey among(List<SeenFile> files, DraftSenders senders) {
        if (columns.isEmpty() || senders.edits().isEmpty()) {
            return this;
        }
        if (!isStated && !areWhole(files)) {
            return new DraftKey(columns, false, ProveKey.isShared(columns.get(0), files, senders));
        }
        Map<Long, String> owners = new HashMap<>();
        for (SeenFile file : files) {
            String sender = senders.of(file);
            for (long value : file.hashes(columns)) {
                if (!owners.computeIfAbsent(value, any -> sender).equals(sender)) {
                    return new DraftKey(columns, isStated, true);
                }
            }
        }
        return this;
    }
}
