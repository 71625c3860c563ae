package io.landfall.cli.combine.generated;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.cli.combine.generated.FolderFaults.Fault;
import io.landfall.cli.combine.generated.FolderHabit.Look;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The judgement of what {@code combine --yes} made of a folder.
 *
 * @param doubts the questions with their answers, the warnings, and the files and rows that are missing
 */
record FolderScore(Outcome outcome, List<Fault> faults, int questions, List<String> doubts) {
    enum Outcome {
        /** It is the true table, with exit code 0. Of an ambiguous folder: it asks, and is not wrong with exit code 0. */
        RIGHT,
        /** It is the true table of an ambiguous folder, but without a question. */
        GUESSED,
        /** It is not final, or it is wrong and a flag points at each fault. */
        FLAGGED,
        /** It is wrong with exit code 0, after a recommended answer. */
        MISADVISED,
        /** No flag points at one of its faults. */
        SILENT
    }

    FolderScore {
        faults = List.copyOf(faults);
        doubts = List.copyOf(doubts);
    }

    static FolderScore of(GeneratedFolder folder, Combined combined) {
        List<Fault> faults = FolderFaults.of(folder, combined);
        if (!combined.hasResult()) {
            return new FolderScore(Outcome.FLAGGED, faults, 0, List.of(combined.failure()));
        }
        JsonNode json = combined.json();
        List<String> doubts = new ArrayList<>(flags(json));
        int questions = json.path("questions").size();
        for (int i = 0; i < questions; i++) {
            doubts.add("asks: " + json.path("questions").path(i).asText() + " => "
                    + json.path("answers").path(i).asText("(open)"));
        }
        if (json.path("rejected").asLong() > 0) {
            doubts.add("rejected: " + json.path("rejected").asLong());
        }
        return new FolderScore(outcome(folder, combined, faults), faults, questions, doubts);
    }

    private static Outcome outcome(GeneratedFolder folder, Combined combined, List<Fault> faults) {
        boolean complete = combined.exitCode() == 0;
        boolean asked = !combined.json().path("questions").isEmpty();
        if (complete && asked && !faults.isEmpty()) {
            return Outcome.MISADVISED;
        }
        if (!faults.stream().allMatch(fault -> isFlagged(folder, combined.json(), fault))) {
            return Outcome.SILENT;
        }
        boolean ambiguous = folder.plan.look() == Look.AMBIGUOUS;
        if (ambiguous && asked) {
            return Outcome.RIGHT;
        }
        if (!complete || !faults.isEmpty()) {
            return Outcome.FLAGGED;
        }
        return ambiguous ? Outcome.GUESSED : Outcome.RIGHT;
    }

    /** An open question that names no file is about the whole folder, and so points at any fault. */
    private static boolean isFlagged(GeneratedFolder folder, JsonNode json, Fault fault) {
        List<String> flags = flags(json);
        for (int i = 0; i < json.path("questions").size(); i++) {
            String question = json.path("questions").path(i).asText();
            if (json.path("answers").path(i).isNull()) {
                if (folder.files.keySet().stream().noneMatch(question::contains)) {
                    return true;
                }
                flags.add(question);
            }
        }
        return flags.stream()
                .anyMatch(flag -> fault.pointers().stream()
                        .anyMatch(pointer -> flag.toLowerCase(Locale.ROOT).contains(pointer.toLowerCase(Locale.ROOT))));
    }

    private static List<String> flags(JsonNode json) {
        List<String> flags = new ArrayList<>();
        for (String list : List.of("warnings", "refused", "waiting")) {
            json.path(list).forEach(text -> flags.add(list + ": " + text.asText()));
        }
        return flags;
    }
}
