package io.landfall.reading.question;

import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.reading.decision.Decisions;
import java.util.List;
import java.util.Set;

/** An answer is not recommended if it loses most rows of a file while these count nowhere else. */
public final class LostRows {

    /** What these leave out has no figures, or has them from rows that stay. */
    private static final Set<String> COUNTED_ELSEWHERE = Set.of(
            "sheet:selection",
            "second-table:sums",
            "second-table:groups",
            "second-table:parts",
            "second-table:continued",
            "second-table:pages",
            "second-table:headings",
            "second-table:blank");

    /** What these leave out is probably another table, and a workbook often has several. */
    private static final Set<String> OTHER_MEASURES = Set.of("sheet:unit", "sheet:title", "sheet:titles");

    private static final int MAX_OTHER_MEASURES = 10;

    private LostRows() {}

    /** The question, given how many rows the file has with each of its choices. */
    public static Question weighed(Question question, List<Long> rows) {
        if (question.recommended().isEmpty() || COUNTED_ELSEWHERE.contains(topic(question))) {
            return question;
        }
        long kept = rows.get(question.recommendation())
                * (OTHER_MEASURES.contains(topic(question)) ? MAX_OTHER_MEASURES : 2);
        return rows.stream().anyMatch(other -> other > kept) ? question.withoutRecommendation() : question;
    }

    /** Gives the same answer to the further questions of this topic. One question for each sheet may lose little, and all together most. */
    public static Decisions.Asker alike(Question question, Choice choice) {
        return next -> topic(next).equals(topic(question))
                        && !next.text().code().equals("sheet.repeats")
                        && next.choices().stream().anyMatch(each -> each.value().equals(choice.value()))
                ? choice.value()
                : Decisions.Asker.ASSUME.ask(next);
    }

    private static String topic(Question question) {
        return question.kind().topic(question.subject());
    }
}
