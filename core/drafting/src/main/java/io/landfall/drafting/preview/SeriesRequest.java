package io.landfall.drafting.preview;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesRules.Kind;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.history.comparison.Comparing;
import io.landfall.history.comparison.StoredVersionRows;
import io.landfall.history.decision.ImpossibleStepException;
import io.landfall.history.decision.Step;
import io.landfall.history.decision.VersionRows.Selection;
import io.landfall.reading.question.DraftQuestions;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which other kinds of series would settle the questions of files that keep contradicting that of their dataset. Each kind is tried
 * with the steps that saving it would take.
 *
 * @param sha256 of the contract in force
 */
public record SeriesRequest(String dataset, String sha256) implements WorkerRequest<SeriesRequest.Found> {
    /** Of a sender's last files. Only every second one of "the last 90 days" may ask, since a file that waits repeats nothing. */
    private static final int RECENT_FILES = 5;

    private static final int MIN_CONTRADICTIONS = 3;

    /** One question for the whole dataset; there is none without answers. */
    public record Found(Message text, List<Answer> answers) {
        public static final Found NOTHING = new Found(Message.NONE, List.of());
    }

    /** A kind with its rows and totals, and the edit of the contract that sets it. */
    public record Answer(Message label, Edit edit) {}

    /** The request for a dataset; empty if it can't have the question. Reads nothing. */
    public static Optional<SeriesRequest> of(DatasetContract contract, DatasetState state) {
        return Optional.of(new SeriesRequest(contract.dataset(), contract.sha256()))
                .filter(any -> !contradicting(contract, state).isEmpty());
    }

    /** The ids of the recent versions with a question, of those senders whose recent versions mostly have or had one. */
    private static Set<String> contradicting(DatasetContract contract, DatasetState state) {
        if (contract.series().isEmpty() || state.doubted().isEmpty()) {
            return Set.of();
        }
        Set<String> replacing = state.versions().stream()
                .filter(version -> version.status() == Decision.Status.REPLACED)
                .map(version -> version.decision().successor())
                .collect(Collectors.toSet());
        return state.versions().stream()
                .sorted(new RelationRules(contract).order().reversed())
                .collect(Collectors.groupingBy(Version::sender))
                .values()
                .stream()
                .map(ofSender -> ofSender.stream()
                        .limit(RECENT_FILES)
                        .filter(version -> version.decision().doubt().isPresent()
                                || !version.decision().links().isEmpty()
                                || replacing.contains(version.id()))
                        .toList())
                .filter(asked -> asked.size() >= MIN_CONTRADICTIONS)
                .flatMap(List::stream)
                .filter(version -> version.decision().doubt().isPresent())
                .map(Version::id)
                .collect(Collectors.toSet());
    }

    @Override
    public Found carryOut(Hdfs hdfs) throws IOException {
        byte[] document = new ContractStore(hdfs).document(dataset, sha256);
        Attributes values = new Attributes(document);
        DatasetContract contract = values.contract();
        DatasetState state = History.read(hdfs, dataset).state();
        Set<String> asking = contradicting(contract, state);
        List<Answer> answers = new ArrayList<>();
        for (Edit edit : asking.isEmpty() ? List.<Edit>of() : otherKinds(values)) {
            tried(hdfs, document, edit, asking).ifPresent(label -> answers.add(new Answer(label, edit)));
        }
        return answers.isEmpty()
                ? Found.NOTHING
                : new Found(Message.of("series.contradicted").with("now", result(hdfs, state, contract)), answers);
    }

    /** Snapshots of different days never conflict, so they would explain anything. They are tried only if the rows have no dates. */
    private static List<Edit> otherKinds(Attributes values) {
        DatasetContract contract = values.contract();
        SeriesRules series = contract.series().orElseThrow();
        Optional<String> time = TotalRules.of(contract).time();
        List<Edit> edits = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            ObjectNode value = values.of(Attribute.SERIES).to() instanceof ObjectNode declared
                    ? declared.deepCopy().without("complete")
                    : JsonNodeFactory.instance.objectNode();
            value.put("kind", kind.name().toLowerCase(Locale.ROOT));
            if (kind == Kind.OVERLAPPING && new RelationRules(contract).key().isEmpty()) {
                value.put("complete", true);
            }
            if (kind != series.kind()
                    && (kind != Kind.SNAPSHOTS || time.isEmpty() || time.equals(series.dateColumn()))) {
                edits.add(Edit.of("", Attribute.SERIES, value));
            }
        }
        return edits;
    }

    /** What counts after an edit; empty if the contract can't have it, or it leaves one of these questions open or raises another. */
    private Optional<Message> tried(Hdfs hdfs, byte[] document, Edit edit, Set<String> asking) throws IOException {
        DatasetState state = History.read(hdfs, dataset).state();
        Set<String> mayAsk = state.doubted().stream()
                .map(Version::id)
                .filter(id -> !asking.contains(id))
                .collect(Collectors.toSet());
        ContractEditor editor = new ContractEditor(document);
        try {
            Edits.apply(List.of(edit), editor);
            state.apply(recompared(hdfs, state, new RelationRules(editor.contract())));
        } catch (InvalidEditException | InvalidContractException | ImpossibleStepException e) {
            return Optional.empty();
        }
        return state.doubted().stream().map(Version::id).allMatch(mayAsk::contains)
                ? Optional.of(result(hdfs, state, editor.contract()))
                : Optional.empty();
    }

    private static Change recompared(Hdfs hdfs, DatasetState state, RelationRules rules)
            throws IOException, ImpossibleStepException {
        List<Step> steps = new ArrayList<>(List.of(new Step.Recompare(Map.of())));
        state.doubted().stream()
                .filter(version -> version.status() == Decision.Status.WAITING)
                .sorted(rules.order())
                .forEach(version -> steps.add(new Step.Review(version.id(), Map.of())));
        Change.Cause cause = new Change.Cause(Change.Kind.CONTRACT, "", Instant.now(), "", Message.NONE, 0);
        return Comparing.under(rules.contract(), hdfs, state).decide().change(state, cause, steps);
    }

    private static Message result(Hdfs hdfs, DatasetState state, DatasetContract contract) throws IOException {
        List<Selection> counting = state.counting().stream()
                .map(version -> new Selection(version, RowSet.ALL.minus(state.ended(version.id()))))
                .toList();
        long rows = counting.stream()
                .mapToLong(each -> each.rows().sizeAmong(each.version().stored().rows()))
                .sum();
        Message result = new StoredVersionRows(hdfs, new RelationRules(contract))
                .totals(counting).stream()
                        .findFirst()
                        .map(total -> Message.of("draft.series.total")
                                .with("rows", rows)
                                .with("column", (total.title() + " " + total.unit()).strip())
                                .with("total", total.amount()))
                        .orElse(Message.of("draft.series.rows").with("rows", rows));
        SeriesRules series = contract.series().orElseThrow();
        return DraftQuestions.withResult(DraftQuestions.relation(series.kind(), series.complete()), result);
    }
}
