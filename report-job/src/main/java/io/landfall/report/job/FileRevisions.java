package io.landfall.report.job;

import io.landfall.contract.event.ReportField;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.outbox.Outbox;
import io.landfall.report.outbox.ReportRecord;
import io.landfall.report.query.source.ReportSource;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Gives the report of a file its revision and its typed texts, by the earlier reports of that file. */
final class FileRevisions {
    private FileRevisions() {}

    /**
     * The source of the next report. Typed texts stay when a file is corrected or processed again, but not for other content under its name.
     * @throws ReportRefusedException if texts were typed for an unknown field, or into a report that is not the newest
     */
    static ReportSource next(ReportScope request, ReportSource source, Outbox outbox) throws IOException {
        if (request.onFile().isEmpty()) {
            return request.isOfOneFile() ? withTextsOfItsFile(source, outbox) : source;
        }
        FileRef file = request.onFile().get();
        if (request instanceof ReportScope.AnnotatedReport annotated) {
            check(annotated, source.form(), outbox.records(file));
            return source.revised(annotated.revision(), annotated.texts());
        }
        if (file.generation() == 1) {
            return source;
        }
        String content = source.files().all().get(0).entry().sha256();
        return outbox.records(file).stream()
                .filter(record -> record.report().file().orElse(file).generation() < file.generation())
                .max(Comparator.comparingInt(record -> record.report().revision()))
                .map(last ->
                        source.revised(Math.max(file.generation(), last.report().revision() + 1), typed(last, content)))
                .orElse(source);
    }

    /** Texts are typed into the report that follows a file's seal. Any other report of that file alone shows them, too. */
    private static ReportSource withTextsOfItsFile(ReportSource source, Outbox outbox) throws IOException {
        if (source.sealed().size() != 1) {
            return source;
        }
        LedgerEntry entry = source.sealed().get(0).entry();
        return outbox.records(entry.file()).stream()
                .filter(record -> isMadeFrom(record, entry.sha256()))
                .max(Comparator.comparingInt(record -> record.report().revision()))
                .map(last -> source.revised(source.extent().revision(), typed(last, entry.sha256())))
                .orElse(source);
    }

    private static void check(ReportScope.AnnotatedReport request, FormFolder form, List<ReportRecord> earlier) {
        for (String field : request.texts().keySet()) {
            if (!form.file().fields().containsKey(field)) {
                throw new ReportRefusedException(Message.of("form.unknown-field")
                        .with("form", form.name())
                        .with("field", field));
            }
        }
        if (earlier.stream()
                .map(ReportRecord::report)
                .anyMatch(report -> report.revision() >= request.revision()
                        && !report.commandId().equals(request.command()))) {
            throw overtaken();
        }
    }

    static ReportRefusedException overtaken() {
        return new ReportRefusedException(Message.of("form.newer-revision"));
    }

    private static boolean isMadeFrom(ReportRecord record, String sha256) {
        return record.madeFrom().stream()
                .flatMap(made -> made.files().stream())
                .anyMatch(input -> input.sha256().equals(sha256));
    }

    private static Map<String, String> typed(ReportRecord record, String sha256) {
        boolean isSame = isMadeFrom(record, sha256);
        return record.report().fields().stream()
                .filter(field -> isSame && !field.fromFile())
                .collect(Collectors.toMap(ReportField::name, ReportField::value));
    }
}
