package io.landfall.totals.verdict;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The verdict of a run. It is one of the coded notes of the run's ledger entry and events.
 *
 * @param exceedances of all limits
 * @param reasons which limits were exceeded or not judged, and how many rows were rejected; {@link Message#NONE} if none
 */
public record RunVerdict(Verdict verdict, long exceedances, Message reasons) {
    /** What is shown for a run whose contract had no limits. It is never stored. */
    public static final RunVerdict NO_LIMITS = new RunVerdict(Verdict.NOT_JUDGED, 0, Message.of("verdict.no-limits"));

    /** The verdict among the notes of a file; empty if its contract had no limits. */
    public static Optional<RunVerdict> of(List<Message> notes) {
        return notes.stream().flatMap(note -> read(note).stream()).findFirst();
    }

    /** Whether a note is a verdict, and so no remark on the file. */
    public static boolean isNote(Message note) {
        return read(note).isPresent();
    }

    private static Optional<RunVerdict> read(Message note) {
        Optional<Verdict> verdict = switch (note.code()) {
            case "verdict.fail" -> Optional.of(Verdict.FAIL);
            case "verdict.not-judged" -> Optional.of(Verdict.NOT_JUDGED);
            case "verdict.pass", "verdict.pass-with-remark" -> Optional.of(Verdict.PASS);
            default -> Optional.empty();
        };
        return verdict.map(found -> new RunVerdict(
                found,
                note.values().get("exceedances") instanceof Long count ? count : 0,
                note.values().get("reasons") instanceof Message given ? given : Message.NONE));
    }

    /** The same with the labels that the dataset's reports give its columns in a language. */
    public RunVerdict labelled(DatasetContract contract, String language) {
        Map<String, String> labels = new HashMap<>();
        for (Column column : contract.columns()) {
            contract.report()
                    .flatMap(report -> report.names().label(column.name(), language))
                    .ifPresent(label -> labels.put(column.title(), label));
        }
        return new RunVerdict(verdict, exceedances, reasons.mapTexts(text -> labels.getOrDefault(text, text)));
    }

    public List<Message> eachReason() {
        return reasons.values().get("messages") instanceof List<?> all
                ? all.stream().map(Message.class::cast).toList()
                : reasons.ifAny().stream().toList();
    }

    /** The note without its reasons. */
    public Message headline() {
        return verdict == Verdict.FAIL ? new RunVerdict(verdict, exceedances, Message.NONE).note() : title();
    }

    /** The note: a sentence that begins with "Verdict:". */
    public Message note() {
        return switch (verdict) {
            case FAIL ->
                Message.of("verdict.fail").with("exceedances", exceedances).with("reasons", reasons);
            case NOT_JUDGED -> Message.of("verdict.not-judged").with("reasons", reasons);
            case PASS ->
                reasons.isEmpty()
                        ? Message.of("verdict.pass")
                        : Message.of("verdict.pass-with-remark").with("reasons", reasons);
        };
    }

    /** The beginning of the note, such as "Verdict: fail". */
    public Message title() {
        return Message.of("verdict.title").with("verdict", verdict.inWords());
    }
}
