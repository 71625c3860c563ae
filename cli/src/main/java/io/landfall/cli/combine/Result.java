package io.landfall.cli.combine;

import java.nio.file.Path;
import java.util.List;

/** All that came of a folder. */
record Result(List<Table> tables, List<Interview.Decision> decisions, Remarks remarks, List<Path> savedContracts) {
    boolean hasOpenQuestions() {
        return decisions.stream().anyMatch(decision -> decision.answer().isEmpty());
    }

    boolean hasFindings() {
        return remarks.hasFindings()
                || tables.stream()
                        .anyMatch(table -> table.rejected() > 0
                                || !table.doubts().isEmpty()
                                || !table.statement().reconciles());
    }

    boolean isComplete() {
        return !hasOpenQuestions() && remarks.missingFiles() == 0;
    }
}
