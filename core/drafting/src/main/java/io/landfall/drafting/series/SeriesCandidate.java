package io.landfall.drafting.series;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.internal.series.SeriesRules.Kind;
import io.landfall.contract.message.Message;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.reading.question.DraftQuestions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * One way in which the files of a folder may relate.
 *
 * @param isComplete for overlapping files; otherwise the key decides
 * @param dateColumn takes the date of each file
 * @param assumesSenders whether only this candidate has these senders
 */
record SeriesCandidate(
        Kind kind,
        boolean isComplete,
        DateSource date,
        Optional<String> dateColumn,
        DraftKey key,
        DraftSenders senders,
        boolean assumesSenders) {

    /** The document with this series. The contract is that of the document. */
    String declaredIn(String yaml, DatasetContract contract) {
        List<Edit> edits = new ArrayList<>(senders.edits());
        Map<String, Object> series = new LinkedHashMap<>(Map.of("kind", word(kind)));
        if (isComplete) {
            series.put("complete", true);
        }
        if (date != DateSource.MODIFIED) {
            series.put("date", word(date));
        }
        dateColumn.ifPresent(column -> {
            series.put("dateColumn", column);
            contract.overview().time().ifPresent(other -> edits.add(Edit.of("", Attribute.MONTH, column)));
        });
        if (!key.columns().isEmpty()) {
            edits.add(Edit.of("", Attribute.KEY, key.columns()));
            if (key.isPerSender() && kind != Kind.SNAPSHOTS) {
                series.put("keyScope", "sender");
            }
        }
        if (series.size() > 1 || kind != Kind.ADDITIONS) {
            edits.add(Edit.of("", Attribute.SERIES, series));
        }
        if (kind == Kind.SNAPSHOTS) {
            edits.add(Edit.of("", Attribute.SUMS, "")); // stocks and balances add up within a date
        }
        return DraftYaml.edited(yaml, edits);
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** As an answer. */
    Message inWords() {
        Message relation = DraftQuestions.relation(kind, isComplete);
        if (!assumesSenders) {
            return relation;
        }
        return kind == Kind.ADDITIONS
                ? Message.of("draft.series.senders")
                : Message.of("draft.series.of-senders").with("relation", relation);
    }
}
