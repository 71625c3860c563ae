package io.landfall.report.job;

import io.landfall.contract.message.Message;
import io.landfall.report.consolidation.Consolidation;
import io.landfall.report.excel.ExcelReport;
import io.landfall.report.outbox.Outbox;
import io.landfall.report.pdf.LibreOffice;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.Scope;
import io.landfall.report.query.source.ReportSource;
import io.landfall.report.template.Formats;
import io.landfall.report.template.WordReport;
import io.landfall.report.xlsx.WorkbookReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The documents of a report in memory. A form has a Word template, an Excel template, or both.
 * @param fileName what people call the documents, without the ending
 * @param workbook the filled Excel template, or else the tables and charts of the Word document
 * @param warning for the author of the form
 */
public record FilledForm(
        String title,
        String fileName,
        String language,
        Optional<WordReport> word,
        Outbox.Content workbook,
        Optional<Message> warning)
        implements AutoCloseable {

    /** Runs the queries and fills the templates. */
    public static FilledForm of(ReportSource source, FormQueries queries) throws IOException {
        try (LibreOffice office = LibreOffice.installed().orElse(null)) {
            return of(source, queries, Optional.ofNullable(office));
        }
    }

    static FilledForm of(ReportSource source, FormQueries queries, Optional<LibreOffice> office) throws IOException {
        String language = source.language();
        if (Consolidation.fills(source.form(), language)) {
            return consolidated(source, queries);
        }
        Optional<Path> template = source.form().workbook(language);
        if (template.isEmpty()) {
            WordReport word = WordReport.of(source, queries);
            return new FilledForm(
                    word.title(),
                    word.fileName(),
                    language,
                    Optional.of(word),
                    target -> WorkbookReport.write(word.title(), word.outline(), target),
                    Optional.empty());
        }
        Optional<WordReport> word = Files.exists(source.form().template(language))
                ? Optional.of(WordReport.of(source, queries))
                : Optional.empty();
        Formats formats = Formats.of(source, queries);
        Scope scope = new Scope(queries::result);
        String title = formats.fill(source.form().file().title().in(language), scope);
        String fileName = formats.fill(source.form().file().fileName().in(language), scope);
        ExcelReport excel = new ExcelReport(template.get(), queries, formats, language, office);
        byte[] workbook = excel.fill(title, queries::formRemarks);
        return new FilledForm(
                title,
                fileName.isEmpty() ? title : fileName,
                language,
                word,
                target -> target.write(workbook),
                excel.warning());
    }

    private static FilledForm consolidated(ReportSource source, FormQueries queries) throws IOException {
        Consolidation consolidation = new Consolidation(source, queries);
        String title = consolidation.title(Formats.of(source, queries)
                .fill(source.form().file().title().in(source.language()), new Scope(queries::result)));
        byte[] workbook = consolidation.workbook(title);
        return new FilledForm(
                title,
                title.replace(":", ""),
                source.language(),
                Optional.empty(),
                target -> target.write(workbook),
                Optional.empty());
    }

    @Override
    public void close() {
        word.ifPresent(WordReport::close);
    }
}
