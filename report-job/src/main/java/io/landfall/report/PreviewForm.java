package io.landfall.report;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormCheck;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.form.InvalidFormException;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.report.font.Typeface;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.job.FilledForm;
import io.landfall.report.job.OpenForm;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.ledger.FollowedDataset;
import io.landfall.report.ledger.HadoopFiles;
import io.landfall.report.outbox.Outbox;
import io.landfall.report.pdf.LibreOffice;
import io.landfall.report.pdf.PdfPages;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.source.Extent;
import io.landfall.report.query.source.ReportSource;
import io.landfall.report.spark.SharedSparkSession;
import io.landfall.report.template.WordReport;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.hadoop.fs.FileSystem;
import org.apache.spark.sql.SparkSession;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code ./landfall report preview}. */
@Command(
        name = "preview",
        mixinStandardHelpOptions = true,
        description = {
            "Makes a document of a form from a file that is stored, and again after each change of the form, until Ctrl-C.",
            "Nothing of it is sent. Landfall must run."
        })
final class PreviewForm implements Callable<Integer> {
    private static final long GLANCE_MILLIS = 300;

    @Parameters(paramLabel = "form", description = "Name or folder of a form.")
    private String name = "";

    @Option(names = "--dataset", description = "The dataset (default: one whose contract names the form).")
    private Optional<String> dataset = Optional.empty();

    @Option(names = "--file", description = "A part of the file's name (default: the newest file).")
    private String file = "";

    @Option(names = "--language", description = "en or ru (default: that of the form, or LANDFALL_LANGUAGE).")
    private Optional<String> language = Optional.empty();

    @Option(
            names = "--out",
            paramLabel = "file",
            description = "The document (default: <form>.docx or .xlsx in this folder).")
    private Optional<Path> out = Optional.empty();

    @Option(names = "--once", description = "End after the first document.")
    private boolean once;

    @ParentCommand
    private @Nullable ReportMain parent;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Typeface.install();
        Settings settings = Objects.requireNonNull(parent).settings();
        Path forms = settings.path(Setting.REPORTS);
        String form = String.valueOf(Path.of(name).getFileName());
        try (SharedSparkSession spark = new SharedSparkSession("local[2]", 0)) {
            long seen = -1;
            boolean isMade = false;
            while (seen < 0 || !once) {
                long now = changed(forms.resolve(form));
                if (now != seen) {
                    seen = now;
                    isMade = make(spark.session(), settings, forms, form);
                }
                TimeUnit.MILLISECONDS.sleep(once ? 0 : GLANCE_MILLIS);
            }
            return isMade ? 0 : 1;
        }
    }

    private boolean make(SparkSession spark, Settings settings, Path forms, String form) throws IOException {
        long begin = System.nanoTime();
        Path target = out.orElse(Path.of(form + ".docx")).toAbsolutePath();
        try {
            ReportSource source = source(spark, settings, FormFolder.read(forms, form));
            FormQueries queries =
                    new FormQueries(spark, new org.apache.hadoop.fs.Path(settings.uri(Setting.HDFS)), source);
            try (FilledForm filled = FilledForm.of(source, queries)) {
                Consumer<Path> done = path -> say(path + " after %.1f s".formatted((System.nanoTime() - begin) / 1e9));
                String stem = target.toString().replaceFirst("\\.(docx|xlsx)$", "");
                Path document = Path.of(stem + ".xlsx");
                if (filled.word().isEmpty()
                        || source.form().workbook(source.language()).isPresent()) {
                    write(filled.workbook(), document);
                    done.accept(document);
                }
                if (filled.word().isPresent()) {
                    document = target.equals(document) ? Path.of(stem + ".docx") : target;
                    write(filled.word().get()::write, document);
                    done.accept(document);
                }
                Path pdf = Path.of(stem + ".pdf");
                boolean isPrinted = print(document, source.language(), pdf);
                if (filled.word().filter(WordReport::hasContents).isPresent()) {
                    filled.word().get().completeContents(isPrinted ? PdfPages.of(pdf) : List.of());
                    write(filled.word().get()::write, document);
                }
                if (isPrinted) {
                    done.accept(pdf);
                }
            }
            return true;
        } catch (ReportRefusedException | InvalidFormException e) {
            say(String.valueOf(e.getMessage()));
            return false;
        } catch (LibreOffice.NotPrintedException e) {
            say(e.getMessage() + "; " + LibreOffice.REMEDY);
            return false;
        } catch (ConnectException e) {
            say(settings.uri(Setting.HDFS) + " does not answer; start Landfall with ./landfall up");
            return false;
        }
    }

    private static void write(Outbox.Content content, Path target) throws IOException {
        try (OutputStream document = Files.newOutputStream(target)) {
            content.writeTo(document);
        }
    }

    private static boolean print(Path document, String language, Path pdf) throws IOException {
        Optional<LibreOffice> printer = LibreOffice.installed();
        if (printer.isPresent()) {
            try (LibreOffice office = printer.get();
                    OutputStream printed = Files.newOutputStream(pdf)) {
                office.print(document, language, printed);
            }
        }
        return printer.isPresent();
    }

    private ReportSource source(SparkSession spark, Settings settings, FormFolder form) throws IOException {
        URI root = settings.uri(Setting.HDFS);
        FileSystem files = FileSystem.get(root, spark.sparkContext().hadoopConfiguration());
        DatasetContract contract = dataset.isPresent()
                ? ReportService.contracts(settings).of(dataset.get())
                : ReportService.contractsInForce(settings).using(form.name());
        FollowedDataset followed =
                new FollowedDataset(new HadoopFiles(files, new org.apache.hadoop.fs.Path(root)), contract.dataset());
        Optional<Version> newest = followed.read(history -> history.state().counting().stream()
                .filter(version -> version.name().contains(file))
                .max(Comparator.comparing(version -> version.stored().sealedAt())));
        Optional<DatasetFiles> found = newest.isPresent()
                ? followed.one(contract, newest.get().stored().file())
                : Optional.empty();
        DatasetFiles shown = found.orElseThrow(() -> new ReportRefusedException(Message.of("report.preview.no-file")
                .with("dataset", contract.dataset())
                .with(
                        "name",
                        file.isEmpty()
                                ? Message.NONE
                                : Message.of("report.preview.name").with("name", file))));
        ReportBinding declared = contract.report().orElse(CheckForms.NONE);
        return new ReportSource(
                form,
                contract,
                declared.form().equals(form.name())
                        ? OpenForm.binding(form, contract)
                        : FormCheck.known(form, declared),
                shown,
                Extent.ALL,
                language.or(() -> Optional.of(form.file().language()).filter(text -> !text.isEmpty()))
                        .or(declared::language)
                        .orElse(settings.text(Setting.LANGUAGE)));
    }

    /** Changes when a file of the form does; files that Word keeps beside an open document don't count. */
    private static long changed(Path form) throws IOException {
        long sum = 0;
        for (Path one : FolderTree.children(form).stream()
                .filter(path -> !FormFolder.isTemporary(path))
                .toList()) {
            sum = 31 * sum + Files.getLastModifiedTime(one).toMillis() + Files.size(one);
        }
        return Math.abs(sum);
    }

    private void say(String line) {
        if (spec != null) {
            spec.commandLine().getOut().println(line);
            spec.commandLine().getOut().flush();
        }
    }
}
