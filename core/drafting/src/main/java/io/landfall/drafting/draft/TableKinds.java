package io.landfall.drafting.draft;

import io.landfall.audit.folder.JoinAudit;
import io.landfall.audit.folder.JoinAudit.Verdict;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.drafting.column.DraftHeaders;
import io.landfall.drafting.column.JudgedJoins;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.Stated;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.header.HeaderHistory;
import io.landfall.reading.header.HeaderHistory.Field;
import io.landfall.reading.header.HeaderUnit;
import io.landfall.reading.header.Likeness;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.HeaderKey;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Groups files by the kind of their table. Files with mostly the same headers are of one kind. Fewer common headers suffice where
 * one file follows the other, since columns drift over time. Files whose paths state opposite measures are of different kinds.
 */
final class TableKinds {
    private static final String PERIOD = " period";
    private static final int MAX_RENAMED = 3;

    private TableKinds() {}

    /** The files with one set of headers. */
    private static final class Layout {
        final Set<String> headers;
        final List<FileSample> files = new ArrayList<>();
        final Set<String> series = new HashSet<>();
        final Set<Set<String>> paths = new HashSet<>();
        final Set<String> names = new HashSet<>();
        final TreeSet<LocalDate> dates = new TreeSet<>();

        Layout(Set<String> headers) {
            this.headers = headers;
        }

        void add(FileSample file) {
            files.add(file);
            if (series.add(file.series())) {
                paths.add(words(file.series().replaceFirst("\\.[^./]*$", "")));
                names.addAll(words(FileKind.stem(file.series())));
            }
            file.dateOfPath().ifPresent(dates::add);
        }

        boolean isLike(Layout other) {
            long common = headers.stream().filter(other.headers::contains).count();
            int fewer = Math.min(headers.size(), other.headers.size());
            boolean follows = !dates.isEmpty()
                    && !other.dates.isEmpty()
                    && (dates.last().isBefore(other.dates.first())
                            || dates.first().isAfter(other.dates.last()));
            if (!Collections.disjoint(series, other.series)) {
                return 3 * common >= fewer || (follows && common > 0) || isContinuedBy(other);
            }
            return ((follows && common > 2)
                            ? 2 * common >= fewer
                            : areAlike(common, headers.size(), other.headers.size()))
                    || (fewer > 1 && fewer - common <= MAX_RENAMED && isRenamed(other, fewer))
                    || (2 * common >= fewer
                            && common > 2
                            && isNumberedLike(other)
                            && sharesAmounts(other)
                            && sharesTexts(other));
        }

        /**
         * Whether files of the series that have other headers fill its gaps: most of their columns continue, and the audit supports
         * that for an amount. Since any two tables may have amounts of one size, some texts must recur too.
         */
        private boolean isContinuedBy(Layout other) {
            if (dates.isEmpty() || other.dates.isEmpty() || !Collections.disjoint(months(), other.months())) {
                return false;
            }
            List<Field> own = fields();
            List<Integer> continued = HeaderHistory.continued(own, other.fields());
            JoinAudit audit = JudgedJoins.audit(table(), other.table());
            List<Integer> joined = IntStream.range(0, continued.size())
                    .filter(field -> continued.get(field) >= 0)
                    .filter(field -> audit.judge(continued.get(field), field) == Verdict.SUPPORTED)
                    .boxed()
                    .toList();
            return 2 * joined.size() > Math.min(own.size(), continued.size())
                    && joined.stream()
                            .anyMatch(field -> own.get(continued.get(field)).isSummed())
                    && joined.stream()
                            .anyMatch(field -> own.get(continued.get(field)).kind() == CellKind.TEXT
                                    && audit.continues(continued.get(field), field));
        }

        private Set<YearMonth> months() {
            return dates.stream().map(YearMonth::from).collect(Collectors.toSet());
        }

        /** Whether paths differ only in numbers that are not known as periods, such as those of a financial year or of an issue. */
        private boolean isNumberedLike(Layout other) {
            return !Collections.disjoint(withoutNumbers(), other.withoutNumbers());
        }

        private Set<String> withoutNumbers() {
            return series.stream().map(path -> path.replaceAll("\\d+", "0")).collect(Collectors.toSet());
        }

        /** Whether both have other amounts of a like size under one header. Two views of the same rows have the same amounts. */
        private boolean sharesAmounts(Layout other) {
            Map<String, Field> theirs = new HashMap<>();
            other.fields().forEach(field -> theirs.putIfAbsent(HeaderKey.of(field.header()), field));
            return fields().stream()
                    .filter(Field::isSummed)
                    .anyMatch(field -> Optional.ofNullable(theirs.get(HeaderKey.of(field.header())))
                            .filter(same -> Likeness.ofValues(field, same) == Likeness.LIKE_VALUES)
                            .isPresent());
        }

        /** Whether texts recur under one header. Sales and purchases may have amounts of one size too. */
        private boolean sharesTexts(Layout other) {
            List<Field> own = fields();
            List<String> theirs = other.fields().stream()
                    .map(field -> HeaderKey.of(field.header()))
                    .toList();
            JoinAudit audit = JudgedJoins.audit(table(), other.table());
            return IntStream.range(0, own.size()).anyMatch(field -> {
                int same = theirs.indexOf(HeaderKey.of(own.get(field).header()));
                return same >= 0 && own.get(field).kind() == CellKind.TEXT && audit.continues(field, same);
            });
        }

        private FileSample.Table table() {
            return files.get(0).tables().get(0);
        }

        /** Under related names, renamed columns count as common. "Shop stock" and "Shop prices" are not related. */
        private boolean isRenamed(Layout other, int fewer) {
            if (Collections.disjoint(names, other.names)) {
                return false;
            }
            long common = HeaderHistory.continued(fields(), other.fields()).stream()
                    .filter(field -> field >= 0)
                    .count();
            return Collections.disjoint(paths, other.paths)
                    ? areAlike(common, headers.size(), other.headers.size())
                            && !namesOwnMeasure(other)
                            && !other.namesOwnMeasure(this)
                    : 2 * common > fewer;
        }

        private boolean namesOwnMeasure(Layout other) {
            return names.stream()
                    .filter(word -> !other.names.contains(word))
                    .anyMatch(word -> SummedHeaders.isSummed(word) || Vocabulary.occursIn(Meaning.LEVEL, word));
        }

        private List<Field> fields() {
            return DraftHeaders.withSums(table(), Stated.NOTHING);
        }
    }

    private static Set<String> words(String name) {
        return Stream.of(Vocabulary.wordsOf(name).split("\\P{L}+", -1))
                .filter(word -> word.length() > 2)
                .collect(Collectors.toSet());
    }

    /** Whether two tables are of one kind by their headers alone. */
    static boolean areAlike(long common, int headers, int others) {
        return common > 0 && 10 * common >= 7L * Math.min(headers, others) && 2 * common >= Math.max(headers, others);
    }

    /** The kind with the most files first, and in each the oldest file. */
    static List<List<FileSample>> of(List<FileSample> files) {
        Map<Set<String>, Layout> byHeaders = new LinkedHashMap<>();
        Map<List<String>, Set<String>> known = new HashMap<>();
        files.forEach(file ->
                byHeaders.computeIfAbsent(headers(file, known), Layout::new).add(file));
        List<Layout> left = new ArrayList<>(byHeaders.values());
        List<List<FileSample>> kinds = new ArrayList<>();
        while (!left.isEmpty()) {
            List<Layout> kind = new ArrayList<>(List.of(left.remove(0)));
            for (int i = 0; i < kind.size(); i++) {
                List<Layout> alike = left.stream().filter(kind.get(i)::isLike).toList();
                kind.addAll(alike);
                left.removeAll(Set.copyOf(alike));
            }
            kinds.add(kind.stream()
                    .flatMap(layout -> layout.files.stream())
                    .sorted(Comparator.comparing(
                                    (FileSample file) -> file.dateOfPath().orElse(LocalDate.MIN))
                            .thenComparing(FileSample::name))
                    .toList());
        }
        return kinds.stream()
                .flatMap(kind -> apart(kind, Meaning.PLAN, Meaning.ACTUAL))
                .flatMap(kind -> apart(kind, Meaning.INCOME, Meaning.EXPENSE))
                .sorted(Comparator.comparingInt(kind -> -kind.size()))
                .toList();
    }

    /** Divides a kind if some paths state one measure, and some its opposite. Words that all paths have say nothing. */
    private static Stream<List<FileSample>> apart(List<FileSample> kind, Meaning one, Meaning opposite) {
        Map<String, List<String>> words = new HashMap<>();
        kind.forEach(file -> words.computeIfAbsent(
                file.series(), path -> List.of(Vocabulary.wordsOf(path).split(" ", -1))));
        Set<String> common = new HashSet<>(words.values().iterator().next());
        words.values().forEach(common::retainAll);
        Map<String, List<Meaning>> stated = new HashMap<>();
        words.forEach((path, all) -> {
            String own = all.stream().filter(word -> !common.contains(word)).collect(Collectors.joining(" "));
            stated.put(
                    path,
                    Stream.of(one, opposite)
                            .filter(side -> Vocabulary.occursIn(side, own))
                            .toList());
        });
        if (!stated.containsValue(List.of(one)) || !stated.containsValue(List.of(opposite))) {
            return Stream.of(kind);
        }
        Map<List<Meaning>, List<FileSample>> sides = new LinkedHashMap<>();
        kind.forEach(
                file -> sides.computeIfAbsent(stated.getOrDefault(file.series(), List.of()), any -> new ArrayList<>())
                        .add(file));
        return sides.values().stream();
    }

    /** The periods of a cross table count as one header, and so do the scales of a unit. A table without headers is known by its width. */
    private static Set<String> headers(FileSample file, Map<List<String>, Set<String>> known) {
        List<ColumnProfile> columns = file.tables().get(0).columns();
        if (!file.found().dialect().header().present()) {
            return Set.of(" " + columns.size());
        }
        return known.computeIfAbsent(
                columns.stream().map(column -> column.header).toList(), names -> {
                    List<Integer> periods = FileSample.periods(file.found());
                    Set<String> headers = new HashSet<>();
                    columns.stream()
                            .filter(column -> !column.header.isBlank())
                            .forEach(column -> headers.add(
                                    periods.contains(column.field)
                                            ? PERIOD
                                            : HeaderKey.of(HeaderUnit.withoutScale(column.header))));
                    return headers;
                });
    }
}
