package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.history.decision.HistoryModel.Content;
import io.landfall.history.decision.HistoryModel.Row;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Follows the changes of a {@link HistoryWriter}, and checks the effect of each against the rows that count. */
final class PlayedDataset {
    final DatasetState state = new DatasetState();
    final ClosedBooks books = new ClosedBooks();
    final List<Change> changes = new ArrayList<>();
    final HistoryWriter writer;

    private final String name;
    private final HistoryModel.Kind kind;
    private final boolean hasKey;
    private final boolean isDatedByNames;
    private int contracts;

    PlayedDataset(
            HistoryWriter.Factory writers, String name, HistoryModel.Kind kind, boolean hasKey, boolean isDatedByNames)
            throws IOException {
        this.name = name;
        this.kind = kind;
        this.hasKey = hasKey;
        this.isDatedByNames = isDatedByNames;
        this.writer = writers.open(contract("integer", "North"));
    }

    private Document contract(String typeOfId, String north) {
        String yaml = """
                apiVersion: v3.1.0
                kind: DataContract
                id: %s
                version: %d.0.0
                status: active
                customProperties: [%s, {property: landfall.unusual, value: ignore},
                  {property: landfall.senders, value: [{name: %s, id: North, formerNames: [Nord], folder: North}, {name: South}]}]
                schema:
                  - name: rows
                    properties:
                      - {name: id, logicalType: %s, required: true, primaryKey: %s}
                      - {name: item, logicalType: string}
                      - {name: day, logicalType: date}
                      - {name: amount, logicalType: number, physicalType: "decimal(18,2)"}
                """.formatted(
                        name,
                        ++contracts,
                        isDatedByNames ? kind.property.replace("date: rows", "date: file") : kind.property,
                        north,
                        typeOfId,
                        hasKey);
        return new Document(name + ContractReader.SUFFIX, yaml.getBytes(StandardCharsets.UTF_8));
    }

    void changeContract(String typeOfId, String north) throws Exception {
        writer.changeContract(contract(typeOfId, north));
        follow(false).ifPresent(change -> assertThat(change.effect()).isEqualTo(Effect.NONE));
    }

    String path(String file) {
        return FileRef.idOf(name, file);
    }

    void put(String path, Content content, int modified) throws Exception {
        writer.put(path, content, modified);
        follow(false);
    }

    void correct(String path, Content content) throws Exception {
        writer.correct(path, content);
        follow(false);
    }

    /** Returns the change of the step, unless it changed nothing. */
    Optional<Change> commit(Change.Kind why, Step step) throws Exception {
        boolean isAcceptance = step instanceof Step.Accept
                || (step instanceof Step.Reply reply
                        && namesClosedPeriod(state.version(reply.version()).orElseThrow()));
        writer.commit(why, step);
        return follow(isAcceptance);
    }

    /** Folds the change of a step and those that follow from it. Returns the first. */
    private Optional<Change> follow(boolean isAcceptance) throws IOException {
        int known = changes.size();
        for (Optional<Change> next = writer.change(state.number() + 1);
                next.isPresent();
                next = writer.change(state.number() + 1)) {
            fold(next.get(), isAcceptance && changes.size() == known);
        }
        writer.assertAgrees(state);
        return changes.stream().skip(known).findFirst();
    }

    private void fold(Change change, boolean isAcceptance) {
        List<Row> before = counting();
        long totalBefore = total();
        state.apply(change);
        changes.add(change);
        List<Row> after = counting();
        books.check(state, after, isAcceptance);
        assertThat(change.effect().added() - change.effect().removed()).isEqualTo((long) after.size() - before.size());
        if (!isDatedByNames) {
            assertThat(change.effect().totals().stream()
                            .mapToLong(total -> total.amount().longValueExact())
                            .sum())
                    .isEqualTo(total() - totalBefore);
        }
    }

    static boolean namesClosedPeriod(Version version) {
        return version.decision()
                .doubt()
                .filter(doubt -> doubt.foreign() && doubt.text().english().contains("closed period"))
                .isPresent();
    }

    private long total() {
        return state.counting().stream().collect(Collectors.groupingBy(Version::sender)).values().stream()
                .mapToLong(own -> total(own.stream()
                        .flatMap(version -> counting(version).stream())
                        .toList()))
                .sum();
    }

    /** Of snapshots, each item's last day in each month. */
    private long total(List<Row> counting) {
        Function<Row, List<Object>> item = row -> List.of(row.id(), YearMonth.from(row.date()));
        Map<List<Object>, Integer> last = counting.stream().collect(Collectors.toMap(item, Row::day, Math::max));
        return counting.stream()
                .filter(row ->
                        kind != HistoryModel.Kind.SNAPSHOTS || last.getOrDefault(item.apply(row), 0) == row.day())
                .mapToLong(Row::amount)
                .sum();
    }

    boolean waits(String file) {
        return state.versionsAt(path(file)).stream().anyMatch(version -> version.status() == Decision.Status.WAITING);
    }

    Version held(String file) {
        return state.version(state.place(path(file)).orElseThrow().version()).orElseThrow();
    }

    /** Whether a path holds a version of its own, all of whose rows count. */
    boolean countsWhole(String file) {
        Version version = held(file);
        return version.path().equals(path(file))
                && state.rows(version) == version.stored().rows();
    }

    Content content(String version) {
        return writer.content(state.version(version).orElseThrow().stored());
    }

    List<Row> counting() {
        List<Row> counting = new ArrayList<>();
        state.counting().forEach(version -> counting.addAll(counting(version)));
        return counting;
    }

    List<Row> counting(Version version) {
        if (!state.counts(version)) {
            return List.of();
        }
        List<Row> stored = content(version.id()).rows();
        return IntStream.range(0, stored.size())
                .filter(row -> !state.ended(version.id()).contains(row + 1L))
                .mapToObj(stored::get)
                .toList();
    }
}
