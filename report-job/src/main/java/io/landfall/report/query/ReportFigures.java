package io.landfall.report.query;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.report.curated.MarkedRows;
import io.landfall.report.curated.StoredRows;
import io.landfall.report.ledger.ContractsInForce;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.ledger.HadoopFiles;
import io.landfall.report.ledger.OtherDatasets;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.source.ReportRemarks;
import io.landfall.report.query.source.ReportSource;
import io.landfall.report.query.source.SparkRows;
import io.landfall.report.upgrade.LedgerKeys;
import io.landfall.totals.figure.DatasetRows;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureSource;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.remark.TotalRemarks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.SparkSession;

/** The figures of a report's days and files, from Spark. */
final class ReportFigures implements FigureSource {
    private final SparkSession spark;
    private final Path root;
    private final ReportSource source;
    private final Supplier<StoredRows> stored;
    private final Days days;
    private OtherDatasets others = new OtherDatasets(Optional.empty(), List.of());
    private final Set<Message> remarks = new LinkedHashSet<>();

    /** Takes the rows of {@link ReportSource#contenders}. */
    ReportFigures(SparkSession spark, Path root, ReportSource source, Supplier<StoredRows> stored) {
        this.spark = spark;
        this.root = root;
        this.source = source;
        this.stored = stored;
        this.days = Days.of(source.extent().from(), source.extent().to());
    }

    @Override
    public synchronized FigureTable read(
            List<Figure> figures, List<String> groups, Optional<ReportPlan.Filter> filter) {
        List<String> columns = columns(figures, source.contract());
        ReportRemarks own = new ReportRemarks(source, columns);
        own.refuseOtherScales();
        own.all().forEach(remark -> remarks.add(remark.text()));
        // The contract dates the rows of figures, also where the form has no time.
        List<SourceFile> chosen = source.extent().among(source.files().all()).stream()
                .filter(SourceFile::hasRows)
                .toList();
        DatasetRows rows = rows(
                source.contract(),
                source.files(),
                chosen,
                columns,
                source.extent().files().isPresent());
        return FigureTable.read(figures, groups, filter, rows, days, other -> other(other, columns(figures, other)));
    }

    void use(OtherDatasets datasets) {
        others = datasets;
    }

    List<DatasetContract> datasets() {
        try {
            return others.contracts(hdfs(), new ContractsInForce(new ContractStore(hdfs())).all());
        } catch (IOException e) {
            throw new UncheckedIOException("the contracts can't be read", e);
        }
    }

    private HadoopFiles hdfs() throws IOException {
        return new HadoopFiles(root.getFileSystem(spark.sparkContext().hadoopConfiguration()), root);
    }

    /** What must stand beside the figures that were read so far. */
    synchronized List<Message> remarks() {
        return List.copyOf(remarks);
    }

    private static List<String> columns(List<Figure> figures, DatasetContract contract) {
        return TotalRules.of(contract)
                .columnsOf(figures.stream()
                        .flatMap(figure -> figure.columnsOf(contract.dataset()).stream())
                        .toList());
    }

    private DatasetRows other(DatasetContract contract, List<String> columns) {
        DatasetFiles files;
        try {
            files = others.files(hdfs(), contract, source.contract(), days);
        } catch (IOException e) {
            throw new UncheckedIOException("the history of " + contract.dataset() + " can't be read", e);
        }
        new TotalRemarks(TotalRules.of(contract), files.counted(), files.contracts(), Set.of(), false)
                .on(Days.ALL, columns)
                .forEach(remark -> remarks.add(
                        Message.of("figure.in").with("name", contract.title()).with("message", remark.text())));
        return rows(contract, files, files.withRows(), columns, false);
    }

    private DatasetRows rows(
            DatasetContract contract,
            DatasetFiles files,
            List<SourceFile> chosen,
            List<String> columns,
            boolean areChosen) {
        List<SourceFile> read = LedgerKeys.contenders(files, contract, chosen);
        QuerySession.willRead(spark, contract, read);
        StoredRows rows = !read.isEmpty() && read.equals(source.contenders())
                ? stored.get()
                : new StoredRows(spark, root, contract, SourceFile.entries(read));
        return new SparkRows(
                TotalRules.of(contract),
                MarkedRows.of(rows.read(columns::contains), files, contract).current(),
                chosen,
                areChosen);
    }
}
