package io.landfall.report.job;

import io.landfall.contract.event.EventData.Document;
import io.landfall.report.outbox.Outbox;
import io.landfall.report.pdf.LibreOffice;
import io.landfall.report.pdf.PdfPages;
import io.landfall.report.template.WordReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the documents of a report into the outbox, and notes how long each takes. */
final class WriteDocuments {
    private static final Logger LOG = LoggerFactory.getLogger(WriteDocuments.class);

    private final Outbox outbox;
    private final Optional<LibreOffice> printer;
    private final Map<String, Long> took = new TreeMap<>();
    private long last = System.nanoTime();

    /** The time begins to count. */
    WriteDocuments(Outbox outbox, Optional<LibreOffice> printer) {
        this.outbox = outbox;
        this.printer = printer;
    }

    /** Milliseconds for each document; those of the first include the queries. */
    Map<String, Long> took() {
        return took;
    }

    List<Document> write(String dataset, String baseName, FilledForm form) throws IOException {
        if (form.word().isEmpty()) {
            Document xlsx = outbox.write(dataset, baseName, "xlsx", form.workbook());
            note("xlsx");
            Optional<Document> pdf = pdf(dataset, baseName, outbox.path(xlsx), form.language());
            note("pdf");
            return Stream.concat(Stream.of(xlsx), pdf.stream()).toList();
        }
        WordReport report = form.word().get();
        Document docx = outbox.write(dataset, baseName, "docx", report::write);
        note("docx");
        Document xlsx = outbox.write(dataset, baseName, "xlsx", form.workbook());
        note("xlsx");
        Optional<Document> pdf = pdf(dataset, baseName, outbox.path(docx), form.language());
        if (report.hasContents()) {
            report.completeContents(pdf.isPresent() ? PdfPages.of(outbox.path(pdf.get())) : List.of());
            docx = outbox.write(dataset, baseName, "docx", report::write);
        }
        note("pdf");
        List<Document> documents = new ArrayList<>(List.of(docx, xlsx));
        pdf.ifPresent(documents::add);
        return documents;
    }

    private void note(String step) {
        long now = System.nanoTime();
        took.put(step, TimeUnit.NANOSECONDS.toMillis(now - last));
        last = now;
    }

    /** The report as PDF. A document that can't be printed is delivered all the same. */
    private Optional<Document> pdf(String dataset, String baseName, Path document, String language) throws IOException {
        if (printer.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(outbox.write(
                    dataset, baseName, "pdf", target -> printer.get().print(document, language, target)));
        } catch (LibreOffice.NotPrintedException e) {
            LOG.warn("{} has no PDF: {}; {}", document, e.getMessage(), LibreOffice.REMEDY);
            return Optional.empty();
        }
    }
}
