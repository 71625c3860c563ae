package io.landfall.report.job;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.event.EventData.Document;
import io.landfall.contract.event.EventData.ReportFailed;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.form.FormFile;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.form.InvalidFormException;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.job.ReportOutcome.Ready;
import io.landfall.report.job.ReportOutcome.Refused;
import io.landfall.report.job.ReportOutcome.Superseded;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.ledger.FollowedDataset;
import io.landfall.report.ledger.HadoopFiles;
import io.landfall.report.ledger.SealedParts;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.outbox.Outbox;
import io.landfall.report.outbox.ReportRecord;
import io.landfall.report.pdf.LibreOffice;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.ReportSource;
import io.landfall.report.query.ResultTable;
import io.landfall.report.spark.SharedSparkSession;
import io.landfall.report.spark.TimeLimit;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.SparkSession;
import org.jspecify.annotations.Nullable;

/**
 * Creates reports: reads the sealed rows, fills the form that the contract declares, and writes the documents to the
 * outbox. An existing report is not created again.
 */
public final class ReportJob implements AutoCloseable {
    private static final String NO_FORM = "report";

    /** For datasets whose contract declares no report. */
    static final ReportBinding USUAL = new ReportBinding(
            ReportBinding.QUALITY_FORM, Map.of(), Map.of(), ReportBinding.When.ASKED, Optional.empty());

    private final SharedSparkSession spark;
    private final URI root;
    private final Contracts contracts;
    private final java.nio.file.Path forms;
    private final String language;
    private final Outbox outbox;
    private final Supplier<Optional<LibreOffice>> printers;
    private Optional<LibreOffice> printer = Optional.empty();
    private @Nullable FormStore savedForms;
    private final Duration timeLimit;
    private final Clock clock;
    private final Map<String, FollowedDataset> followed = new HashMap<>();
    private final OutdatedReports outdated = new OutdatedReports();

    /**
     * Creates the job.
     *
     * @param root HDFS root
     * @param forms folder with the forms
     * @param language of reports whose form has none
     * @param printers looks for what makes PDF files, until there is one
     * @param timeLimit how long the queries of a report may take
     */
    public ReportJob(
            SharedSparkSession spark,
            URI root,
            Contracts contracts,
            java.nio.file.Path forms,
            String language,
            Outbox outbox,
            Supplier<Optional<LibreOffice>> printers,
            Duration timeLimit,
            Clock clock) {
        this.spark = spark;
        this.root = root;
        this.contracts = contracts;
        this.forms = forms;
        this.language = language;
        this.outbox = outbox;
        this.printers = printers;
        this.timeLimit = timeLimit;
        this.clock = clock;
    }

    /**
     * Creates a report, or finds the existing one.
     *
     * @throws IOException if HDFS or the outbox fails or contains damaged files; the request can be retried
     */
    public ReportOutcome run(ReportScope request) throws IOException {
        String reportId = request.reportId(NO_FORM);
        try {
            DatasetContract contract = contracts.of(request.dataset());
            ReportBinding binding = contract.report().orElse(USUAL);
            String name = request.form()
                    .or(() -> binding.period().filter(any -> request.onFile().isEmpty()))
                    .orElse(binding.form());
            try (OpenForm open = OpenForm.find(savedForms(), forms, contract.dataset(), name)) {
                FormFolder form = open.read();
                reportId = request.reportId(name);
                ReportOutcome outcome = make(request, reportId, contract, OpenForm.binding(form, contract), form);
                if (outcome instanceof Superseded && request.command().isPresent()) {
                    throw FileRevisions.overtaken();
                }
                return outcome;
            }
        } catch (ReportRefusedException e) {
            return refused(request, reportId, e.coded());
        } catch (InvalidFormException e) {
            return refused(request, reportId, Message.text(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Tests Spark, HDFS and the outbox with a small file, so that a report that fails can be distinguished from
     * infrastructure that does not respond.
     *
     * @throws IOException with what does not work
     */
    public void check() throws IOException {
        SparkSession session;
        try {
            session = spark.session();
        } catch (RuntimeException e) {
            throw new IOException("Spark doesn't start: " + e.getMessage(), e);
        }
        Path probe = new Path(new Path(root), ".report-service");
        try {
            FileSystem fileSystem = FileSystem.get(root, session.sparkContext().hadoopConfiguration());
            try (FSDataOutputStream written = fileSystem.create(probe, true)) {
                written.write('.');
            }
            try (FSDataInputStream read = fileSystem.open(probe)) {
                read.readAllBytes();
            }
            fileSystem.delete(probe, false);
        } catch (IOException e) {
            throw new IOException(probe + " can't be written and read on HDFS: " + e.getMessage(), e);
        }
        outbox.check();
    }

    private synchronized FormStore savedForms() throws IOException {
        if (savedForms == null) {
            savedForms = new FormStore(hdfs());
        }
        return savedForms;
    }

    private HadoopFiles hdfs() throws IOException {
        return new HadoopFiles(
                FileSystem.get(root, spark.session().sparkContext().hadoopConfiguration()), new Path(root));
    }

    private synchronized FollowedDataset followed(String dataset) throws IOException {
        HadoopFiles files = hdfs();
        return followed.computeIfAbsent(dataset, name -> new FollowedDataset(files, name));
    }

    private synchronized Optional<LibreOffice> printer() {
        if (printer.isEmpty()) {
            printer = printers.get();
        }
        return printer;
    }

    @Override
    public synchronized void close() throws IOException {
        if (printer.isPresent()) {
            printer.get().close();
        }
    }

    /** Removes the reports that may contain rows of a withdrawn file, which arrived first at this time. */
    public void remove(FileRef file, Instant since) throws IOException {
        try {
            outbox.remove(file, followed(file.dataset()).withdrawnAt(file.fileId()), since);
        } catch (ReportRefusedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The automatic reports of a dataset whose rows have changed. */
    public List<ReportReady> outdated(String dataset) throws IOException {
        Collection<ReportRecord> records = outbox.automatic(dataset);
        return followed(dataset).read(history -> outdated.among(records, history));
    }

    /** The outcome of a request that was rejected. */
    public static Refused refused(ReportScope request, String reportId, Message message) {
        // A file keeps its report if a further revision fails.
        Optional<FileRef> file =
                request.onFile().filter(any -> request.command().isEmpty());
        return new Refused(new ReportFailed(reportId, request.dataset(), file, message, request.command()));
    }

    private ReportOutcome make(
            ReportScope request, String reportId, DatasetContract contract, ReportBinding binding, FormFolder form)
            throws IOException {
        String ending = ending(request, reportId);
        Optional<ReportRecord> made = outbox.find(contract.dataset(), ending, reportId);
        if (made.isPresent() && made.get().report().commandId().equals(request.command())) {
            return new Ready(made.get().report(), made.get().madeAt());
        }
        SparkSession session = spark.session();
        Path rootPath = new Path(root);
        FollowedDataset dataset = followed(contract.dataset());
        Optional<DatasetFiles> files = request.onFile().isPresent()
                ? dataset.one(contract, request.onFile().get())
                : Optional.of(dataset.all(contract));
        if (files.isEmpty()) {
            FileRef file = request.onFile().orElseThrow();
            return new Superseded(
                    file,
                    dataset.decidingGeneration(file.fileId())
                            .orElseThrow(() -> new ReportRefusedException(Message.of("report.no-entry")
                                    .with("root", root)
                                    .with("file", file.name())
                                    .with("key", file.key()))));
        }
        ReportSource source = new ReportSource(
                form,
                contract,
                binding,
                files.get(),
                request.extent(),
                form.file().language().isEmpty()
                        ? contract.report().flatMap(ReportBinding::language).orElse(language)
                        : form.file().language());
        source = FileRevisions.next(request, source, outbox);
        TimeLimit time = new TimeLimit(session, timeLimit);
        try (time) {
            return publish(request, reportId, ending, source, new FormQueries(session, rootPath, source));
        } catch (Exception e) { // Spark also throws undeclared checked exceptions
            time.explain(e);
            new SealedParts(SourceFile.entries(source.contenders())).explain(e);
            throw e;
        }
    }

    private Ready publish(ReportScope request, String reportId, String ending, ReportSource source, FormQueries queries)
            throws IOException {
        WriteDocuments documents = new WriteDocuments(outbox, printer());
        ResultTable about = queries.result("report");
        if (!(about.value(0, "from_day") instanceof LocalDate from)
                || !(about.value(0, "to_day") instanceof LocalDate to)) {
            List<Message> omitted = queries.remarks();
            throw new ReportRefusedException(Message.of("report.no-rows")
                    .with("scope", request.scope())
                    .with(
                            "remarks",
                            omitted.isEmpty()
                                    ? Message.NONE
                                    : Message.of("report.remarks").with("remarks", omitted)));
        }
        String dataset = request.dataset();
        String baseName = dataset + "_" + from + "_" + to + "_" + ending;
        List<Document> written;
        String title;
        String fileName;
        try (FilledForm report = FilledForm.of(source, queries)) {
            title = report.title();
            fileName = report.fileName();
            written = documents.write(dataset, documentName(source, fileName, baseName), report);
        }
        ReportReady ready = new ReportReady(
                reportId,
                dataset,
                source.form().name(),
                request.onFile(),
                from,
                to,
                title,
                fileName,
                source.extent().revision(),
                written,
                request.command(),
                request.onFile().isPresent() ? source.fields() : List.of());
        ReportRecord record = new ReportRecord(
                ready,
                clock.instant().truncatedTo(ChronoUnit.MILLIS),
                Optional.of(source.provenance()),
                queries.coverage(),
                documents.took());
        outbox.record(dataset, baseName, record);
        return new Ready(record.report(), record.madeAt());
    }

    /** What the documents are called in the outbox: as their record, unless the form or the contract asks for the file name. */
    private String documentName(ReportSource source, String fileName, String baseName) throws IOException {
        if (source.form().file().outbox() != FormFile.OutboxName.FILE_NAME
                && !source.names().isFileNameInOutbox()) {
            return baseName;
        }
        int revision = source.extent().revision();
        String wanted = revision == 1
                ? fileName
                : Message.of("form.revision")
                        .with("name", fileName)
                        .with("revision", revision)
                        .in(source.language());
        return outbox.names(source.contract().dataset()).reserve(wanted, baseName);
    }

    /** Suffix of a report's file name. Command ids are untrusted, so only their hash is used. */
    private static String ending(ReportScope request, String reportId) {
        if (request.onFile().isPresent()) {
            return request.onFile().get().key()
                    + (request.command().isPresent() ? "-r" + request.extent().revision() : "");
        }
        return FileRef.idOf(request.dataset(), reportId).substring(0, 12);
    }
}
