package io.landfall.report;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.Parameters;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.job.FilledForm;
import io.landfall.report.job.OpenForm;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.ledger.FollowedDataset;
import io.landfall.report.marks.MarkedForm;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.source.Extent;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.mark.FormExample;
import io.landfall.totals.mark.MarkParser;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.SparkSession;

/** Tries a Word or Excel file alone with the dataset's own files, since only they have its parameters. */
record MarksTrial(
        SparkSession spark, Path root, LedgerFiles hdfs, java.nio.file.Path installed, DatasetContract contract) {

    /** All mistakes of its marks. If they have none, it is filled once, which checks the formulas of a workbook. */
    List<Message> mistakes(FormArchive archive, FormVersion version) throws IOException {
        DatasetFiles files = new FollowedDataset(hdfs, contract.dataset()).all(contract);
        Map<String, String> parameters = new HashMap<>();
        files.withRows().forEach(file -> parameters.putAll(file.entry().parameters()));
        Parameters known = new Parameters(parameters);
        MarkParser parser = new MarkParser(
                contract,
                OpenForm.among(version.sees(), new ContractStore(hdfs)),
                name -> files.withRows().isEmpty() || known.has(name) || known.has(FormulaNames.withoutUnit(name)));
        try (OpenForm open = OpenForm.withMarks(archive, version, installed, parser)) {
            return Stream.concat(
                            mistakes(open, files, parameters).stream(), UploadedTemplates.unfilled(archive).stream())
                    .toList();
        }
    }

    private List<Message> mistakes(OpenForm open, DatasetFiles files, Map<String, String> parameters)
            throws IOException {
        FormFolder form = open.read();
        FormExample example = FormExample.of(contract, files.counted().counting());
        Extent extent = new Extent(
                example.period().map(Days::first),
                example.period().map(Days::last),
                Optional.empty(),
                1,
                example.run().map(run -> Set.of(run.id())).orElse(Set.of()));
        try {
            ReportSource source = new ReportSource(
                    form,
                    contract,
                    OpenForm.binding(form, contract),
                    files,
                    extent,
                    form.file().language().isEmpty() ? "en" : form.file().language());
            FormQueries queries = new FormQueries(spark, root, source);
            MarkedForm marks = open.marks().orElseThrow();
            List<Message> mistakes = marks.mistakes(queries, parameters);
            if (mistakes.isEmpty()) {
                marks.addResults(source, queries);
                FilledForm.of(source, queries).close();
            }
            return mistakes;
        } catch (ReportRefusedException e) {
            return List.of(e.coded().mapTexts(open::withoutPath));
        }
    }
}
