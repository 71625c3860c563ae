package io.landfall.report;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.DateLanguage;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.report.chart.ChartPicture;
import io.landfall.report.document.CategoryChart;
import io.landfall.report.document.SeriesColor;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.pdf.LibreOffice;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.source.Extent;
import io.landfall.report.query.source.ReportSource;
import io.landfall.report.spark.SharedSparkSession;
import io.landfall.report.template.WordReport;
import io.landfall.report.xlsx.WorkbookReport;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.SparkSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a small report and discards it, so that all classes are loaded before the first real one. */
final class WarmUpReport {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUpReport.class);
    private static final String FORM = "recording-summary";
    private static final int CHART_POINTS = 100;

    private final SharedSparkSession spark;
    private final URI root;
    private final java.nio.file.Path forms;

    /** Makes a report with one of these forms; workers of a cluster read its rows below the HDFS root. */
    WarmUpReport(SharedSparkSession spark, URI root, java.nio.file.Path forms) {
        this.spark = spark;
        this.root = root;
        this.forms = forms;
    }

    /** The part that every first report needs. */
    void startSpark() {
        try {
            spark.start();
        } catch (Exception e) { // also undeclared ones; each report tries again
            LOG.warn("the first report will take longer: {}", e.getMessage());
        }
    }

    /** Draws a chart and starts LibreOffice in the background, since the first queries leave a core free. */
    static void startDocuments(Optional<LibreOffice> printer) {
        Daemons.start("documents", () -> {
            CategoryChart.Series series =
                    new CategoryChart.Series("a", SeriesColor.CALM, List.of(Optional.of(BigDecimal.ONE)));
            CategoryChart chart =
                    new CategoryChart("", "", "a", CategoryChart.Shape.LINES, List.of("a"), List.of(series));
            ChartPicture.png(List.of(chart), CHART_POINTS, CHART_POINTS, Locale.ENGLISH);
            try {
                if (printer.isPresent()) {
                    printer.get().prepare();
                }
            } catch (IOException e) {
                LOG.warn("the first PDF will take longer: {}", e.toString());
            }
        });
    }

    void run() {
        try {
            FormFolder form = FormFolder.read(forms, FORM);
            SparkSession session = spark.session();
            // Workers on other hosts can't read the files of this one.
            Path folder = session.sparkContext().isLocal()
                    ? new Path(Files.createTempDirectory("landfall-warm-up").toUri())
                    : new Path(new Path(root), ".report-warm-up");
            FileSystem files = folder.getFileSystem(session.sparkContext().hadoopConfiguration());
            try {
                make(form, session, folder);
            } finally {
                files.delete(folder, true);
            }
        } catch (Exception e) { // Scala's methods also throw what they do not declare, and no report needs this one
            LOG.warn("the first report will take longer: {}", e.getMessage());
        }
    }

    private static void make(FormFolder form, SparkSession session, Path folder) throws IOException {
        ReportBinding binding = new ReportBinding(
                form.name(),
                Map.of("time", "time", "phase", "phase", "speed", "speed", "height", "speed"),
                Map.of(),
                ReportBinding.When.ASKED,
                Optional.empty());
        DatasetContract contract = new DatasetContract(
                "warm-up",
                "Warm-up",
                "1",
                "",
                ArrivalRules.of("*"),
                FileFormat.CSV,
                Optional.empty(),
                CsvDialect.DEFAULT,
                List.of(
                        column("time", new ColumnType.Timestamp("", "", DateLanguage.EN, 0)),
                        column("phase", new ColumnType.Text()),
                        column("speed", new ColumnType.Float64())),
                FileRules.NONE,
                List.of(),
                Optional.of(binding));
        ReportSource source = new ReportSource(
                form,
                contract,
                binding,
                DatasetFiles.of(contract, List.of(SampleFile.write(session, folder, contract))),
                Extent.ALL,
                "en");
        FormQueries queries = new FormQueries(session, folder, source);
        try (WordReport report = WordReport.of(source, queries)) {
            report.write(OutputStream.nullOutputStream());
            WorkbookReport.write(report.title(), report.outline(), OutputStream.nullOutputStream());
        }
    }

    private static Column column(String name, ColumnType type) {
        return new Column(
                name,
                name,
                type,
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                name);
    }
}
