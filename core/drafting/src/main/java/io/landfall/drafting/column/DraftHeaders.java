package io.landfall.drafting.column;

import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.column.RenameAdvice.Advice;
import io.landfall.drafting.sample.DraftChannels;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.FoundRun;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.sample.Stated;
import io.landfall.drafting.value.AmountHeaders;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.HeaderHistory;
import io.landfall.reading.header.HeaderHistory.Field;
import io.landfall.reading.header.HeaderHistory.Match;
import io.landfall.reading.header.HeaderHistory.Reason;
import io.landfall.reading.header.HeaderHistory.Spelling;
import io.landfall.reading.header.HeaderUnit;
import io.landfall.reading.header.PeriodAbove;
import io.landfall.reading.header.UnnamedField;
import io.landfall.reading.question.DraftQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.HeaderKey;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which fields of several files are one column, and which of its headers the column gets. */
public final class DraftHeaders {
    private static final int MAX_ALIASES = 50;
    private static final int MAX_NAMED = 20;
    private static final int VALUES_OF_TABLE = 20;

    private final Map<ColumnProfile, String> keys = new HashMap<>();

    /** For each column, how many tables have each header. */
    private final Map<String, Map<String, Integer>> headers = new HashMap<>();

    private final List<FileSample.Table> tables = new ArrayList<>();

    private final List<HeaderHistory.File> heads = new ArrayList<>();

    /** The fields in another unit, with the header of their column. */
    private final Map<ColumnProfile, String> converted = new HashMap<>();

    private final Set<String> summed = new HashSet<>();

    private final RenameAdvice renames = new RenameAdvice(tables, heads, summed);

    /** The keys of the columns that a person has decided. No two of them are joined. */
    private final Set<String> decided = new HashSet<>();

    DraftHeaders(List<FileSample> files, Questions questions) {
        files.forEach(file -> tables.addAll(file.tables()));
        for (FileSample.Table table : tables) {
            Map<String, Integer> seen = new HashMap<>();
            for (ColumnProfile column : table.columns()) {
                String key = key(HeaderKey.of(column.header), column.unpivot);
                keys.put(column, key + " " + seen.merge(key, 1, Integer::sum));
            }
        }
        if (files.size() > 1
                && keys.values().stream().distinct().count() * tables.size() > keys.size()
                && tables.stream()
                        .allMatch(table -> table.found().dialect().header().present())) {
            files.stream()
                    .flatMap(file -> file.tables().stream()
                            .map(table -> new HeaderHistory.File(
                                    file.name(),
                                    file.exactDate(true).or(file::dateOfPath),
                                    withSums(table, questions.stated()))))
                    .forEach(heads::add);
            heads.forEach(head ->
                    head.fields().stream().filter(Field::isSummed).forEach(field -> summed.add(field.header())));
            joinAsDecided(questions.matches());
            boolean areRuns = FoundRun.among(files).isPresent();
            if (!areRuns) {
                joinUnits();
            }
            joinRenamed(
                    HeaderHistory.of(heads).matches().stream()
                            .filter(match -> !areRuns || match.mayBeOneChannel())
                            .filter(match -> renames.hasAmounts(match) || renames.canBeDeclared(match))
                            .toList(),
                    questions);
        }
        converted.forEach((column, header) -> column.convertTo(header));
        converted.keySet().forEach(column -> column.aliases.clear());
        tables.forEach(table -> table.columns()
                .forEach(column -> headers.computeIfAbsent(keyOf(column), any -> new LinkedHashMap<>())
                        .merge(column.header, 1, Integer::sum)));
    }

    /** Joins what is evident, and asks about the other matches: once for each advice. */
    private void joinRenamed(List<Match> matches, Questions questions) {
        Map<Advice, List<Match>> doubtful = new TreeMap<>();
        for (Match match : matches) {
            Optional<Advice> advice = renames.advice(match);
            if (advice.isEmpty()) {
                join(match, questions);
            } else if (!areDecided(keyOf(match.earlier()), keyOf(match.later()))) {
                doubtful.computeIfAbsent(advice.get(), any -> new ArrayList<>()).add(match);
            }
        }
        doubtful.forEach((advice, some) -> joinIfConfirmed(some, advice, questions));
    }

    /**
     * Where one sender writes a group above a header and another does not, both get the header without the group, unless another
     * field continues that column as well. A period above is dropped, too, and so are {@link OwnPeriods}.
     */
    public static void dropGroups(List<FileSample> files) {
        Map<String, Supplier<Field>> plain = new HashMap<>();
        for (FileSample file : files) {
            FileSample.Table table = file.tables().get(0);
            table.columns().stream()
                    .filter(column -> column.field >= 0
                            && ownName(table, column)
                                    .equals(table.found().names().get(column.field)))
                    .forEach(column -> plain.put(HeaderKey.of(column.header), () -> field(table, column)));
        }
        for (FileSample file : files) {
            file.tables().forEach(table -> dropGroups(table, plain));
        }
        OwnPeriods.drop(files);
    }

    private static void dropGroups(FileSample.Table table, Map<String, Supplier<Field>> plain) {
        Optional<String> period =
                PeriodAbove.of(table.found().names(), table.found().ownNames());
        for (ColumnProfile column : table.columns()) {
            String own = ownName(table, column);
            if (period.isPresent() && column.header.equals(period.get() + " " + own)) {
                column.header = own;
            } else if (!own.isEmpty()
                    && !own.equals(column.header)
                    && !plain.containsKey(HeaderKey.of(column.header))) {
                Supplier<Field> known = plain.get(HeaderKey.of(own));
                if (known != null && !known.get().isContested(field(table, column), unknown(table, plain.keySet()))) {
                    column.header = own;
                }
            }
        }
    }

    private static List<Field> unknown(FileSample.Table table, Set<String> known) {
        return table.columns().stream()
                .filter(column -> !known.contains(HeaderKey.of(column.header))
                        && !known.contains(HeaderKey.of(ownName(table, column))))
                .map(column -> field(table, column))
                .toList();
    }

    private static String ownName(FileSample.Table table, ColumnProfile column) {
        return column.field < 0 ? "" : table.found().ownNames().get(column.field);
    }

    /** Asks which field of a file has no name with the advice of another file, whose rows fit the same header. */
    public static Decisions.Asker beside(List<FileSample> files, FileSample file, Decisions.Asker asker) {
        return question -> {
            if (question.kind() != Question.Kind.UNNAMED_FIELD
                    || file.found().names().indexOf("") != 0) {
                return asker.ask(question);
            }
            List<String> names = file.found().names();
            int own = files.indexOf(file);
            return asker.ask(IntStream.range(0, files.size())
                    .boxed()
                    .sorted(Comparator.comparingInt(other -> Math.abs(other - own)))
                    .map(files::get)
                    .filter(other -> other.rows() > 0 && other.found().names().equals(names.subList(1, names.size())))
                    .findFirst()
                    .map(other -> UnnamedField.advised(
                            question,
                            fields(other.tables().get(0)),
                            fields(file.tables().get(0))))
                    .orElse(question));
        };
    }

    private static List<Field> fields(FileSample.Table table) {
        return table.columns().stream().map(column -> field(table, column)).toList();
    }

    private static Field field(FileSample.Table table, ColumnProfile column) {
        return new Field(
                column.header,
                ColumnTypes.kind(column),
                table.rows().head().stream()
                        .limit(column.field < 0 ? 0 : VALUES_OF_TABLE)
                        .map(row -> row.text(column.field))
                        .toList());
    }

    public static List<Field> withSums(FileSample.Table table, Stated stated) {
        List<ColumnProfile> sums = likelySums(ColumnTypes.ofKind(table.columns(), CellKind.NUMBER), stated);
        return table.columns().stream()
                .map(column -> field(table, column).summed(sums.contains(column)))
                .toList();
    }

    /** The numbers that will be added up, as far as headers and units show it; or else stocks, prices, or the only numbers or decimals. */
    private static List<ColumnProfile> likelySums(List<ColumnProfile> numbers, Stated stated) {
        if (stated.sums().isPresent()) {
            List<String> keys = stated.sums().get().stream().map(HeaderKey::of).toList();
            return numbers.stream()
                    .filter(column -> keys.contains(HeaderKey.of(column.header)))
                    .toList();
        }
        List<ColumnProfile> named = numbers.stream()
                .filter(column -> SummedHeaders.isSummed(column.header) || DraftTotals.countsEvents(column.header))
                .toList();
        List<ColumnProfile> figures = numbers.stream()
                .filter(column -> numbers.size() == 1
                        || column.count(ColumnProfile.Sign.DIGITS) < column.count(ColumnProfile.Sign.NUMBER))
                .toList();
        return !named.isEmpty()
                ? named
                : numbers.stream()
                        .filter(column -> Vocabulary.occursIn(Meaning.LEVEL, column.header)
                                || ((AmountHeaders.isAdditive(DraftColumns.unit(column, false))
                                                || (figures.equals(List.of(column))
                                                        && !DraftChannels.isPhysical(column)
                                                        && !Vocabulary.occursIn(Meaning.MEASURED, column.header)))
                                        && !SummedHeaders.isNeverSummed(column.header)))
                        .toList();
    }

    /**
     * Headers that differ only in a unit that can be converted are one column. It has the smallest scale, so that amounts stay exact,
     * and otherwise the unit of the newest file. The other header is no alias, so its files ask whether to convert.
     */
    private void joinUnits() {
        Map<String, ColumnProfile> byHeader = new LinkedHashMap<>();
        IntStream.range(0, tables.size())
                .boxed()
                .sorted(Comparator.comparing(
                                (Integer table) -> heads.get(table).date().orElse(LocalDate.MIN))
                        .thenComparing(table -> heads.get(table).name())
                        .reversed())
                .flatMap(table -> ColumnTypes.ofKind(tables.get(table).columns(), CellKind.NUMBER).stream())
                .forEach(column -> byHeader.putIfAbsent(column.header, column));
        Map<String, List<ColumnProfile>> byName = byHeader.values().stream()
                .sorted(Comparator.comparingInt(
                        column -> HeaderUnit.of(column.header).scale()))
                .collect(Collectors.groupingBy(
                        column -> HeaderUnit.of(column.header).key()));
        for (List<ColumnProfile> alike : byName.values()) {
            ColumnProfile kept = alike.get(0);
            for (ColumnProfile other : alike) {
                if (HeaderUnit.of(other.header).to(HeaderUnit.of(kept.header)).isPresent()
                        && canJoin(keyOf(kept), keyOf(other))) {
                    String gone = keyOf(other);
                    keys.keySet().stream()
                            .filter(column -> keyOf(column).equals(gone))
                            .forEach(column -> converted.put(column, kept.header));
                    merge(keyOf(kept), gone);
                }
            }
        }
    }

    /** A match ends when a file comes that has both headers. */
    private void joinAsDecided(Map<String, String> matches) {
        Map<String, String> columns = new HashMap<>();
        new TreeMap<>(matches).forEach((header, column) -> {
            String key = key(header, "") + " 1";
            String first = columns.computeIfAbsent(column, any -> key);
            if (canJoin(first, key)) {
                merge(first, key);
            }
            decided.add(key);
        });
    }

    private static String key(String header, String unpivot) {
        return header + " " + unpivot;
    }

    private boolean areDecided(String one, String other) {
        return decided.contains(one) && decided.contains(other);
    }

    private void joinIfConfirmed(List<Match> matches, Advice advice, Questions questions) {
        Question advised = DraftQuestions.renamed(matches.size(), renames.pairs(matches), advice != Advice.JOIN);
        Question question = advice == Advice.NONE ? advised.withoutRecommendation() : advised;
        String answer = questions.choose(question).orElse(advised.likeliest()).value();
        List<Match> joined = new ArrayList<>();
        for (Match match : matches) {
            if (answer.equals(ColumnChoices.EACH_ALONE)) {
                joinIfConfirmed(List.of(match), advice, questions);
            } else if (answer.equals(DraftQuestions.YES) && canJoin(keyOf(match.earlier()), keyOf(match.later()))) {
                merge(keyOf(match.earlier()), keyOf(match.later()));
                joined.add(match);
            }
        }
        renames.reportUnproven(joined, question, questions);
    }

    /** Among several new headers that are as similar, a person chooses. So it is with a guess, which is not recommended. */
    private void join(Match match, Questions questions) {
        List<Spelling> candidates = Stream.concat(Stream.of(match.later()), match.rivals().stream())
                .filter(later -> canJoin(keyOf(match.earlier()), keyOf(later)))
                .limit(MAX_NAMED)
                .toList();
        boolean isGuess = match.reason() == Reason.GUESS;
        Question question = DraftQuestions.continued(
                match.earlier().header(),
                candidates.stream().map(Spelling::header).toList());
        int chosen = 0;
        if (candidates.size() >= (isGuess ? 1 : 2)) {
            int supported = renames.firstSupported(match.earlier(), candidates);
            question = isGuess ? question.withoutRecommendation() : question.recommending(supported);
            chosen = Integer.parseInt(questions.settle(question));
            if (chosen < candidates.size()) {
                Match taken = new Match(match.earlier(), candidates.get(chosen), match.reason(), List.of());
                renames.reportUnproven(List.of(taken), question, questions);
            }
        }
        if (chosen < candidates.size()) {
            merge(keyOf(match.earlier()), keyOf(candidates.get(chosen)));
        }
    }

    private void merge(String kept, String gone) {
        keys.replaceAll((column, key) -> key.equals(gone) ? kept : key);
        if (decided.contains(gone)) {
            decided.add(kept);
        }
    }

    private boolean canJoin(String one, String other) {
        List<String> both = List.of(one, other);
        return !areDecided(one, other)
                && tables.stream()
                        .allMatch(table -> table.columns().stream()
                                        .filter(column -> both.contains(keyOf(column)))
                                        .count()
                                < 2);
    }

    private String keyOf(Spelling spelling) {
        return keyOf(tables.get(spelling.files().get(0)).columns().get(spelling.field()));
    }

    /** The header of each table as it is written; none if all are the same. */
    List<HeaderHistory.File> heads() {
        return heads;
    }

    /** Equal for the fields of one column. */
    String keyOf(ColumnProfile field) {
        return Objects.requireNonNull(keys.get(field));
    }

    /** Gives a column the header that most files have, the first of equals, and the others as aliases. One that shows a sum comes first. */
    void name(String key, ColumnProfile column) {
        Map<String, Integer> counts = Objects.requireNonNull(headers.get(key));
        column.header = Collections.max(
                counts.keySet(),
                Comparator.<String, Boolean>comparing(summed::contains)
                        .thenComparing(header -> summed.contains(header)
                                && (SummedHeaders.isSummed(header) || SummedHeaders.isStock(header)))
                        .thenComparing(counts::get));
        counts.keySet().stream()
                .map(HeaderKey::tidy)
                .filter(header -> !header.isEmpty() && !header.equals(HeaderKey.tidy(column.header)))
                .filter(header -> key.endsWith(" 1"))
                .limit(MAX_ALIASES)
                .forEach(column.aliases::add);
    }
}
