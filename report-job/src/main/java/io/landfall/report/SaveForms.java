package io.landfall.report;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.form.InvalidFormException;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.form.saved.FormVersion.Step;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.text.UntrustedText;
import io.landfall.report.FormTrial.Findings;
import io.landfall.report.consolidation.EmptyWorkbook;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.job.OpenForm;
import io.landfall.report.ledger.Contracts;
import io.landfall.report.ledger.HadoopFiles;
import io.landfall.report.marks.MarkedForm;
import io.landfall.report.marks.ReportName;
import io.landfall.report.plan.PlanForm;
import io.landfall.report.service.FormCommands;
import io.landfall.report.spark.SharedSparkSession;
import io.landfall.report.spark.TimeLimit;
import io.landfall.totals.figure.FormColumns;
import io.landfall.totals.mark.FormMistakes;
import io.landfall.totals.mark.MarkParser;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** Makes the next version of a saved form. Other files than before are first tried with made-up rows, as by {@code report check}. */
final class SaveForms implements FormCommands {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int MAX_NAMED = 5;

    private final SharedSparkSession spark;
    private final Path root;
    private final Contracts contracts;
    private final java.nio.file.Path installed;
    private final Clock clock;

    /** What a command makes of a form; see {@link FormVersion}. */
    private record Content(
            Step step, String title, FormArchive archive, Optional<ReportPlan> plan, boolean hasOwnTemplate) {
        static Content of(Step step, FormVersion version, FormStore store) throws IOException {
            return new Content(step, version.title(), store.archive(version), version.plan(), version.hasOwnTemplate());
        }
    }

    SaveForms(SharedSparkSession spark, URI root, Contracts contracts, java.nio.file.Path installed, Clock clock) {
        this.spark = spark;
        this.root = new Path(root);
        this.contracts = contracts;
        this.installed = installed;
        this.clock = clock;
    }

    @Override
    public Message execute(String id, Command command) throws IOException {
        Request request = new Request(Verb.FORM, command.arguments());
        try {
            Message done = save(id, command.requestedBy(), request);
            removeUpload(request);
            return done;
        } catch (FormRefusedException e) {
            removeUpload(request);
            throw e;
        } catch (ReportRefusedException e) {
            removeUpload(request);
            throw new FormRefusedException(e.coded(), e);
        }
    }

    private Message save(String id, String requester, Request request) throws IOException {
        DatasetContract contract = contracts.of(request.get(Argument.DATASET));
        String name = request.get(Argument.FORM);
        FormStore store = new FormStore(new HadoopFiles(files(), root));
        List<FormVersion> versions = store.versions(contract.dataset(), name);
        Optional<FormVersion> repeated = versions.stream()
                .filter(version -> version.command().equals(id))
                .findFirst();
        if (repeated.isPresent()) {
            return result(repeated.get());
        }
        files().delete(new Path(root, FormMistakes.path(contract.dataset())), false);
        Optional<FormVersion> restored = request.find(Argument.VERSION)
                .map(number -> versions.stream()
                        .filter(version -> version.number() == number)
                        .findFirst()
                        .orElseThrow(() -> unknown(name)));
        Optional<FormVersion> current = store.inForce(contract.dataset(), name);
        Content content = restored.isPresent()
                ? Content.of(Step.RESTORED, restored.get(), store)
                : content(request, contract, current, store);
        Optional<FormSchedule> given = parsed(request, Argument.SCHEDULE, FormSchedule.class, FormSchedule::times);
        FormSchedule schedule = given.or(() -> current.or(() -> restored).map(FormVersion::schedule))
                .orElse(FormSchedule.NONE);
        byte[] zip = content.archive().zip();
        FormVersion version = new FormVersion(
                contract.dataset(),
                name,
                versions.size() + 1,
                content.step(),
                content.title(),
                DigestUtils.sha256Hex(zip),
                content.archive().names(),
                content.plan(),
                content.hasOwnTemplate(),
                schedule,
                id,
                requester,
                clock.instant(),
                sees(request, content.step(), restored.or(() -> current)));
        List<String> warnings = content.step() == Step.REMOVED || content.step() == Step.SCHEDULED
                ? List.of()
                : check(content.archive(), version, contract);
        if (given.isPresent() && hasRowForEachRun(version, content.archive(), contract)) {
            version = version.with(schedule.forSeveralRuns());
        }
        if (!files().exists(new Path(root, FormStore.archivePath(version.archive())))) {
            write(FormStore.archivePath(version.archive()), zip);
        }
        write(FormStore.entryPath(store.log().size() + 1), Json.bytes(version));
        return warnings.isEmpty()
                ? withUnreadMarks(version, content.archive(), contract)
                : Message.of("builder.doubtful").with("saved", result(version)).with("warnings", warnings);
    }

    /** Only an upload is judged by its marks, so that a person can choose otherwise afterwards. */
    private boolean hasRowForEachRun(FormVersion version, FormArchive archive, DatasetContract contract)
            throws IOException {
        if (version.step() != Step.UPLOADED
                || !version.hasOnlyMarks()
                || Recording.of(contract).isEmpty()) {
            return false;
        }
        MarkParser parser = new MarkParser(contract, List.of(), any -> true);
        try (OpenForm open = OpenForm.withMarks(archive, version, installed, parser)) {
            return open.marks().orElseThrow().hasRowForEachFile();
        }
    }

    /** New content reads what its author may see. Restoring gives it no more than that, and no more than the restorer may see. */
    private static Optional<List<String>> sees(Request request, Step step, Optional<FormVersion> earlier) {
        Optional<List<String>> given = request.find(Argument.SEES).map(names -> List.of(names.split(",", -1)));
        return switch (step) {
            case BUILT, COPIED, UPLOADED -> given;
            case SCHEDULED, REMOVED -> earlier.flatMap(FormVersion::sees);
            case RESTORED ->
                given.map(names -> names.stream()
                                .filter(earlier.orElseThrow()::mayRead)
                                .toList())
                        .or(() -> earlier.flatMap(FormVersion::sees));
        };
    }

    private Content content(Request request, DatasetContract contract, Optional<FormVersion> current, FormStore store)
            throws IOException {
        String name = request.get(Argument.FORM);
        if (request.find(Argument.REMOVE).orElse(false)) {
            return Content.of(Step.REMOVED, current.orElseThrow(() -> unknown(name)), store);
        }
        Optional<ReportPlan> plan = parsed(request, Argument.PLAN, ReportPlan.class, given -> given.check(contract));
        if (plan.isPresent() && !plan.equals(current.flatMap(FormVersion::plan))) {
            return new Content(
                    Step.BUILT, plan.get().title(), new PlanForm(plan.get(), contract).archive(), plan, false);
        }
        String title = request.find(Argument.TITLE).orElse(name);
        Optional<Content> known = Optional.empty();
        if (current.isPresent()) {
            known = Optional.of(Content.of(Step.SCHEDULED, current.get(), store));
        } else if (FormFolder.names(installed).contains(name)) {
            known = Optional.of(new Content(
                    Step.COPIED, title, FormArchive.read(installed.resolve(name)), Optional.empty(), false));
        }
        return request.find(Argument.UPLOAD).isPresent()
                ? uploaded(request.get(Argument.UPLOAD), title, known, contract)
                : known.orElseThrow(() -> unknown(name));
    }

    private Content uploaded(String id, String title, Optional<Content> known, DatasetContract contract)
            throws IOException {
        FormArchive upload = FormArchive.unzip(new HadoopFiles(files(), root)
                .read(FormStore.uploadPath(id))
                .orElseThrow(() -> new FormRefusedException(Message.of("builder.upload-gone"))));

        List<String> unmarked = UploadedTemplates.check(upload);
        Optional<FormColumns> columns = known.map(Content::archive).flatMap(FormColumns::in);
        if (unmarked.isEmpty()) {
            // A template with marks takes nothing from an empty workbook.
            return marked(upload, title, known.filter(any -> columns.isEmpty()));
        }
        FixedForm form = TotalRules.of(contract)
                .form()
                .filter(any -> unmarked.equals(List.of(EmptyWorkbook.FILE)))
                .orElseThrow(() ->
                        new FormRefusedException(Message.of("builder.no-marks").with("file", unmarked.get(0))));
        String name = known.map(Content::title).orElse(title);
        FormArchive saved = EmptyWorkbook.saved(
                upload.file(EmptyWorkbook.FILE).orElseThrow(),
                name,
                form,
                FormColumns.in(upload).or(() -> columns));
        return new Content(Step.UPLOADED, name, saved, Optional.empty(), true);
    }

    private static Content marked(FormArchive upload, String title, Optional<Content> known) {
        if (upload.hasOnlyTemplates()
                && upload.names().size() == 1
                && known.map(form -> form.archive().hasOnlyTemplates()).orElse(true)) {
            return new Content(Step.UPLOADED, title, upload, Optional.empty(), true);
        }
        FormArchive whole = known.filter(any -> upload.hasOnlyTemplates())
                .map(form -> form.archive().withTemplates(upload))
                .orElse(upload);
        if (!whole.names().contains("form.yaml") || whole.names().stream().noneMatch(FormArchive::isTemplate)) {
            throw new FormRefusedException(Message.of("builder.lacks-files"));
        }
        return new Content(
                Step.UPLOADED,
                known.map(Content::title).orElse(title),
                whole,
                known.filter(form -> form.archive().hasSameQueries(whole)).flatMap(Content::plan),
                true);
    }

    /** Returns the warnings. The made-up rows are on HDFS, since Spark's workers may be on other hosts. */
    private List<String> check(FormArchive archive, FormVersion version, DatasetContract contract) throws IOException {
        if (version.hasOnlyMarks()) {
            checkMarks(archive, version, contract);
            return List.of();
        }
        Path rows = new Path(root, ".form-check");
        try (OpenForm open = OpenForm.unpack(archive, version.form())) {
            Findings findings = trial(open, version, contract, rows);
            if (!findings.mistakes().isEmpty()) {
                throw new FormRefusedException(
                        Message.of("builder.mistakes").with("mistakes", first(findings.mistakes(), open)));
            }
            return first(findings.warnings(), open);
        } finally {
            files().delete(rows, true);
        }
    }

    private void checkMarks(FormArchive archive, FormVersion version, DatasetContract contract) throws IOException {
        List<Message> mistakes;
        TimeLimit time = new TimeLimit(spark.session(), TIMEOUT);
        try (time) {
            mistakes = new MarksTrial(spark.session(), root, new HadoopFiles(files(), root), installed, contract)
                    .mistakes(archive, version);
        } catch (Exception e) { // Spark also throws undeclared checked exceptions
            time.explain(e);
            throw e;
        }
        if (!mistakes.isEmpty()) {
            write(
                    FormMistakes.path(contract.dataset()),
                    Json.bytes(new FormMistakes(version.title(), version.requestedBy(), mistakes)));
            throw new FormRefusedException(Message.of("own-form.refused")
                    .with("count", mistakes.size())
                    .with("first", mistakes.get(0)));
        }
    }

    /** A form with queries prints marks in people's words as text, which its author must learn. */
    private Message withUnreadMarks(FormVersion version, FormArchive archive, DatasetContract contract)
            throws IOException {
        if (version.step() != Step.UPLOADED) {
            return result(version);
        }
        if (version.hasOnlyMarks()) {
            return withNotes(version, archive, contract);
        }
        try (OpenForm open = OpenForm.unpack(archive, version.form())) {
            String template = archive.names().stream()
                    .filter(FormArchive::isTemplate)
                    .findFirst()
                    .orElseThrow();
            return new MarkedForm(
                            open.read().folder().resolve(template),
                            ReportName.of(version),
                            new MarkParser(contract, List.of(), any -> true))
                    .firstInWords()
                    .map(mark -> Message.of("own-form.not-read")
                            .with("saved", result(version))
                            .with("mark", mark))
                    .orElse(result(version));
        }
    }

    /** Says where a mark reads another column than it names, which happens only among sections. */
    private Message withNotes(FormVersion version, FormArchive archive, DatasetContract contract) throws IOException {
        if (contract.get(ContractKeys.FORM_SECTIONS).all().isEmpty()) {
            return result(version);
        }
        MarkParser parser = new MarkParser(contract, List.of(), any -> true);
        try (OpenForm open = OpenForm.withMarks(archive, version, installed, parser)) {
            List<Message> notes =
                    open.marks().orElseThrow().notes().stream().limit(MAX_NAMED).toList();
            return notes.isEmpty()
                    ? result(version)
                    : Message.of("own-form.noted")
                            .with("saved", result(version))
                            .with("notes", notes);
        }
    }

    private static List<String> first(List<String> findings, OpenForm form) {
        return findings.stream()
                .distinct()
                .limit(MAX_NAMED)
                .map(form::withoutPath)
                .toList();
    }

    private Findings trial(OpenForm open, FormVersion version, DatasetContract contract, Path rows) throws IOException {
        TimeLimit time = new TimeLimit(spark.session(), TIMEOUT);
        try (time) {
            FormFolder form = open.read();
            return new FormTrial(spark.session(), form, contract, OpenForm.binding(form, contract), "en")
                    .run(rows, OpenForm.among(version.sees(), new ContractStore(new HadoopFiles(files(), root))));
        } catch (InvalidFormException | ReportRefusedException e) {
            return new Findings(List.of(String.valueOf(e.getMessage())), List.of(), List.of(), false);
        } catch (Exception e) { // Spark also throws undeclared checked exceptions
            time.explain(e);
            throw e;
        }
    }

    private static <T> Optional<T> parsed(
            Request request, Argument<String> argument, Class<T> type, Consumer<T> check) {
        try {
            Optional<T> value = request.find(argument).map(json -> Json.read(json, type));
            value.ifPresent(check);
            return value;
        } catch (UncheckedIOException | IllegalArgumentException e) {
            throw new FormRefusedException(
                    Message.of("builder.bad-value")
                            .with("name", argument.key())
                            .with("value", UntrustedText.line(request.get(argument), 100)),
                    e);
        }
    }

    private static FormRefusedException unknown(String name) {
        return new FormRefusedException(Message.of("builder.unknown").with("form", name));
    }

    private static Message result(FormVersion version) {
        return version.exists()
                ? Message.of("builder.saved").with("title", version.title()).with("version", version.number())
                : Message.of("builder.removed").with("title", version.title());
    }

    /** Readers see all of it or nothing; HDFS renames onto no existing file. */
    private void write(String path, byte[] content) throws IOException {
        Path target = new Path(root, path);
        Path partial = new Path(target.getParent(), "." + target.getName());
        try (OutputStream out = files().create(partial, true)) {
            out.write(content);
        }
        if (!files().rename(partial, target)) {
            throw new IOException(target + " can't be written");
        }
    }

    private void removeUpload(Request request) throws IOException {
        if (request.find(Argument.UPLOAD).isPresent()) {
            files().delete(new Path(root, FormStore.uploadPath(request.get(Argument.UPLOAD))), false);
        }
    }

    private FileSystem files() throws IOException {
        return root.getFileSystem(spark.session().sparkContext().hadoopConfiguration());
    }
}
