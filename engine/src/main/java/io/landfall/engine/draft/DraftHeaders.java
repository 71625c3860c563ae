package io.landfall.engine.draft;

import io.landfall.contract.message.Message;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.header.HeaderHistory;
import io.landfall.engine.layout.header.HeaderHistory.Match;
import io.landfall.engine.layout.header.HeaderHistory.Spelling;
import io.landfall.engine.layout.header.PeriodAbove;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.row.HeaderKey;
import io.landfall.engine.question.DraftQuestions;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides which fields of several files are one column, and which of its headers the column gets. */
final class DraftHeaders {
    private static final int MAX_ALIASES = 50;
    private static final int MAX_NAMED = 20;
    private static final int VALUES_OF_TABLE = 20;

    private final Map<ColumnProfile, String> keys = new HashMap<>();

    /** For each column, how many tables have each header. */
    private final Map<String, Map<String, Integer>> headers = new HashMap<>();

    private final List<FileSample.Table> tables = new ArrayList<>();

    private final List<HeaderHistory.File> heads = new ArrayList<>();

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
                            .map(table -> new HeaderHistory.File(file.name(), file.dateOfPath(), fields(table))))
                    .forEach(heads::add);
            joinAsDecided(questions.matches());
            Map<Boolean, List<Match>> doubtful = new TreeMap<>();
            boolean areRuns = FoundRun.among(files).isPresent();
            for (Match match : HeaderHistory.of(heads).matches()) {
                if (areRuns && !match.mayBeOneChannel()) {
                    continue;
                }
                if (match.isEvident() || !match.rivals().isEmpty()) {
                    join(match, questions);
                } else if (!areDecided(keyOf(match.earlier()), keyOf(match.later()))) {
                    doubtful.computeIfAbsent(mayBeTwoMeasures(match), any -> new ArrayList<>())
                            .add(match);
                }
            }
            doubtful.forEach((apart, matches) -> joinIfConfirmed(matches, apart, questions));
        }
        tables.forEach(table -> table.columns()
                .forEach(column -> headers.computeIfAbsent(keyOf(column), any -> new LinkedHashMap<>())
                        .merge(column.header, 1, Integer::sum)));
    }

    /** Where one sender writes a group above a header and another does not, both get the header without the group. A period above is dropped, too. */
    static void dropGroups(List<FileSample> files) {
        Set<String> plain = new HashSet<>();
        for (FileSample file : files) {
            file.found().names().stream()
                    .filter(file.found().ownNames()::contains)
                    .forEach(name -> plain.add(HeaderKey.of(name)));
        }
        for (FileSample file : files) {
            for (FileSample.Table table : file.tables()) {
                Optional<String> period =
                        PeriodAbove.of(table.found().names(), table.found().ownNames());
                for (ColumnProfile column : table.columns()) {
                    String own =
                            column.field < 0 ? "" : table.found().ownNames().get(column.field);
                    if (period.isPresent() && column.header.equals(period.get() + " " + own)) {
                        column.header = own;
                    } else if (!own.isEmpty()
                            && !own.equals(column.header)
                            && plain.contains(HeaderKey.of(own))
                            && !plain.contains(HeaderKey.of(column.header))) {
                        column.header = own;
                    }
                }
            }
        }
    }

    private static List<HeaderHistory.Field> fields(FileSample.Table table) {
        return table.columns().stream()
                .map(column -> new HeaderHistory.Field(
                        column.header,
                        ColumnTypes.kind(column),
                        table.rows().head().stream()
                                .limit(column.field < 0 ? 0 : VALUES_OF_TABLE)
                                .map(row -> row.text(column.field))
                                .toList()))
                .toList();
    }

    /** Revenue and cost look alike, too. Numbers are likely renamed only if all files with one header precede those with the other. */
    private boolean mayBeTwoMeasures(Match match) {
        List<Integer> earlier = match.earlier().files();
        Optional<LocalDate> last = heads.get(earlier.get(earlier.size() - 1)).date();
        Optional<LocalDate> next = heads.get(match.later().files().get(0)).date();
        return heads.get(earlier.get(0)).fields().get(match.earlier().field()).kind() == CellKind.NUMBER
                && !match.hasSameMainWords()
                && (last.isEmpty() || next.isEmpty() || !next.get().isAfter(last.get()));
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

    private void joinIfConfirmed(List<Match> matches, boolean areLikelyApart, Questions questions) {
        List<Message> pairs = matches.stream()
                .limit(MAX_NAMED)
                .map(match -> Message.of("draft.renamed.pair")
                        .with("earlier", Decisions.shown(match.earlier().header()))
                        .with("later", Decisions.shown(match.later().header())))
                .toList();
        if (questions
                .settle(DraftQuestions.renamed(matches.size(), pairs, areLikelyApart))
                .equals(DraftQuestions.YES)) {
            matches.forEach(match -> join(match, questions));
        }
    }

    /** Among several new headers that are as similar, a person chooses. */
    private void join(Match match, Questions questions) {
        List<Spelling> candidates = Stream.concat(Stream.of(match.later()), match.rivals().stream())
                .filter(later -> canJoin(keyOf(match.earlier()), keyOf(later)))
                .toList();
        int chosen = candidates.size() < 2
                ? 0
                : Integer.parseInt(questions.settle(DraftQuestions.continued(
                        match.earlier().header(),
                        candidates.stream().map(Spelling::header).toList())));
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

    /** Gives a column the header that most files have, the first of equals, and the others as aliases. */
    void name(String key, ColumnProfile column) {
        Map<String, Integer> counts = Objects.requireNonNull(headers.get(key));
        column.header =
                Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
        counts.keySet().stream()
                .map(HeaderKey::tidy)
                .filter(header -> !header.isEmpty() && !header.equals(HeaderKey.tidy(column.header)))
                .filter(header -> key.endsWith(" 1"))
                .limit(MAX_ALIASES)
                .forEach(column.aliases::add);
    }
}
