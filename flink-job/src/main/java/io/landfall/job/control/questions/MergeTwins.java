package io.landfall.job.control.questions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Order;
import io.landfall.job.ledger.Commits;
import io.landfall.reading.title.TitleColumns;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Merges two senders after a person has let the form of one replace the other's, whose figures it nearly repeats. */
final class MergeTwins {
    private final Commits commits;
    private final ApplyContracts applying;

    MergeTwins(Hdfs hdfs, Clock clock) {
        this.commits = Commits.of(hdfs);
        this.applying = new ApplyContracts(hdfs, clock);
    }

    /** The one with fewer files is merged into the other. Empty if the answer was about something else. */
    Optional<Answer> after(Order order, DatasetContract contract, Version asked) throws IOException {
        Doubt doubt = asked.decision().doubt().orElseThrow();
        if (doubt.topic() != Doubt.Topic.REPEATS
                || !new RelationRules(contract).isForm()
                || TitleColumns.ofSender(contract).isEmpty()) {
            return Optional.empty();
        }
        List<String> ids = commits.read(contract.dataset(), state -> mergedFirst(state, asked, doubt));
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        String merged = contract.senders().nameOf(ids.get(0));
        String into = contract.senders().nameOf(ids.get(1));
        if (merged.equals(into)) {
            return Optional.empty(); // the command is carried out again
        }
        try {
            applying.edit(contract.dataset(), order.requestedBy(), editor -> merge(editor, merged, into));
        } catch (InvalidEditException e) {
            return Optional.of(Answer.done(Message.of("sender.not-merged").with("reason", e.coded())));
        }
        return Optional.of(
                Answer.done(Message.of("sender.merged").with("sender", merged).with("into", into))
                        .with(commits.beginCatchUp(contract.dataset())));
    }

    private static List<String> mergedFirst(DatasetState state, Version asked, Doubt doubt) {
        List<String> others = doubt.others().stream()
                .flatMap(id -> state.version(id).stream())
                .filter(other -> RelationRules.areOfTwoSenders(asked, other))
                .map(Version::sender)
                .distinct()
                .toList();
        if (others.size() != 1) {
            return List.of();
        }
        boolean isNew = state.counting().stream()
                .noneMatch(other ->
                        other.sender().equals(asked.sender()) && !other.id().equals(asked.id()));
        return isNew ? List.of(asked.sender(), others.get(0)) : List.of(others.get(0), asked.sender());
    }

    private static void merge(ContractEditor editor, String merged, String into) {
        JsonNode senders =
                new Attributes(editor.document()).of(Attribute.SENDERS).to().deepCopy();
        senders.valueStream()
                .filter(sender -> sender.path("name").asText().strip().equals(merged))
                .forEach(sender -> ((ObjectNode) sender).put("mergeInto", into));
        Edits.apply(List.of(Edit.of("", Attribute.SENDERS, senders)), editor);
    }
}
