package io.landfall.report.job;

import io.landfall.contract.event.EventData.Document;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.report.outbox.Outbox;
import io.landfall.report.pdf.LibreOffice;
import io.landfall.report.pdf.PdfPages;
import io.landfall.report.template.WordReport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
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

    /** Milliseconds for each document; those of the first include the queries, and those of a PDF begin after the workbook. */
    Map<String, Long> took() {
        return took;
    }

    List<Document> write(String dataset, String baseName, FilledForm form) throws IOException {
        if (form.word().isEmpty()) {
            Document xlsx = outbox.write(dataset, baseName, "xlsx", form.workbook());
            note("xlsx");
            Optional<Document> pdf = pdf(dataset, baseName, startPrinting(outbox.path(xlsx), form.language()));
            note("pdf");
            return Stream.concat(Stream.of(xlsx), pdf.stream()).toList();
        }
        WordReport report = form.word().get();
        Document docx = outbox.write(dataset, baseName, "docx", report::write);
        note("docx");
        Future<Optional<byte[]>> printing = startPrinting(outbox.path(docx), form.language());
        Document xlsx;
        Optional<Document> pdf;
        try {
            xlsx = outbox.write(dataset, baseName, "xlsx", form.workbook());
            note("xlsx");
            pdf = pdf(dataset, baseName, printing);
        } finally {
            printing.cancel(true);
        }
        if (report.hasContents()) {
            report.completeContents(pdf.isPresent() ? PdfPages.of(outbox.path(pdf.get())) : List.of());
            docx = outbox.write(dataset, baseName, "docx", report::write);
        }
        note("pdf");
        List<Document> documents = new ArrayList<>(List.of(docx, xlsx));
        pdf.ifPresent(documents::add);
        return Collections.unmodifiableList(documents);
    }

    private void note(String step) {
        long now = System.nanoTime();
        took.put(step, TimeUnit.NANOSECONDS.toMillis(now - last));
        last = now;
    }

    /** LibreOffice uses one core, so the workbook can be written meanwhile. */
    private Future<Optional<byte[]>> startPrinting(Path document, String language) {
        FutureTask<Optional<byte[]>> printing = new FutureTask<>(() -> print(document, language));
        Daemons.start("printer", printing);
        return printing;
    }

    /** The report as PDF. A document that can't be printed is delivered all the same. */
    private Optional<byte[]> print(Path document, String language) throws IOException {
        if (printer.isEmpty()) {
            return Optional.empty();
        }
        try {
            ByteArrayOutputStream pdf = new ByteArrayOutputStream();
            printer.get().print(document, language, pdf);
            return Optional.of(pdf.toByteArray());
        } catch (LibreOffice.NotPrintedException e) {
            LOG.warn("{} has no PDF: {}; {}", document, e.getMessage(), LibreOffice.REMEDY);
            return Optional.empty();
        }
    }

    private Optional<Document> pdf(String dataset, String baseName, Future<Optional<byte[]>> printing)
            throws IOException {
        try {
            Optional<byte[]> pdf = printing.get();
            return pdf.isEmpty()
                    ? Optional.empty()
                    : Optional.of(outbox.write(dataset, baseName, "pdf", target -> target.write(pdf.get())));
        } catch (InterruptedException e) {
            printing.cancel(true);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the report service ends while LibreOffice prints");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IllegalStateException("can't print " + baseName, e.getCause());
        }
    }
}
