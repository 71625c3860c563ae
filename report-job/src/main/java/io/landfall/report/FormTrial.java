package io.landfall.report;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.report.excel.ExcelTemplate;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.job.FilledForm;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.query.Extent;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.QueryFailure;
import io.landfall.report.query.ReportSource;
import io.landfall.report.template.TemplateCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FileUtil;
import org.apache.spark.sql.AnalysisException;
import org.apache.spark.sql.SparkSession;

/** Tries a form with the made-up rows of a {@link SampleFile}: runs each query, checks each template, and fills one. */
final class FormTrial {
    private final SparkSession spark;
    private final FormFolder form;
    private final DatasetContract contract;
    private final ReportBinding binding;
    private final AssumedColumns assumed;

    FormTrial(SparkSession spark, FormFolder form, DatasetContract contract, ReportBinding binding) {
        this.spark = spark;
        this.form = form;
        this.contract = contract;
        this.binding = binding;
        this.assumed = new AssumedColumns(form, contract, binding);
    }

    /**
     * What a trial found.
     *
     * @param warnings failures that may come from the made-up values alone
     * @param fitsDataset whether all names and types were right, so that another dataset would do no better
     */
    record Findings(List<String> mistakes, List<String> warnings, boolean fitsDataset) {}

    /** How many of the form's columns have values. */
    int boundColumns() {
        return binding.columns().size();
    }

    Findings run() throws IOException {
        Path folder = Files.createTempDirectory("landfall-check-");
        try {
            return run(new org.apache.hadoop.fs.Path(folder.toUri()));
        } finally {
            FileUtil.fullyDelete(folder.toFile());
        }
    }

    /** Writes the made-up rows below a folder that all of Spark's workers can read. */
    Findings run(org.apache.hadoop.fs.Path root) throws IOException {
        ReportSource sample = source(List.of(SampleFile.write(spark, root, contract, assumed.values())));
        FormQueries queries = new FormQueries(spark, root, sample);
        FormQueries withoutRows = new FormQueries(spark, root, source(List.of()));
        List<String> mistakes = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        boolean fits = true;
        for (String query : form.queries().keySet()) {
            try {
                queries.run(query);
            } catch (ReportRefusedException e) {
                if (assumed.learnFrom(e)) {
                    return run(root);
                }
                boolean isDoubtful = QueryFailure.dependsOnValues(e)
                        && (!assumed.values().isEmpty() || succeeds(withoutRows, query));
                (isDoubtful ? warnings : mistakes).add(String.valueOf(e.getMessage()));
                fits &= !(e.getCause() instanceof AnalysisException);
            }
        }
        if (mistakes.isEmpty()) { // or each would be named again for each place that needs the query
            mistakes.addAll(
                    templateMistakes(warnings.isEmpty() || !assumed.values().isEmpty() ? queries : withoutRows));
            fits = mistakes.isEmpty();
        }
        if (mistakes.isEmpty() && warnings.isEmpty()) {
            try {
                FilledForm.of(sample, queries).close();
            } catch (ReportRefusedException e) {
                (QueryFailure.dependsOnValues(e) ? warnings : mistakes).add(String.valueOf(e.getMessage()));
            }
        }
        return new Findings(mistakes, warnings, fits);
    }

    private ReportSource source(List<LedgerEntry> files) {
        String language = form.file().language();
        return new ReportSource(
                form,
                contract,
                binding,
                DatasetFiles.of(contract, files),
                Extent.ALL,
                language.isEmpty() ? "en" : language);
    }

    private static boolean succeeds(FormQueries queries, String query) {
        try {
            queries.run(query);
            return true;
        } catch (ReportRefusedException e) {
            return false;
        }
    }

    private List<String> templateMistakes(FormQueries queries) throws IOException {
        List<String> mistakes = new ArrayList<>();
        try (Stream<Path> files = Files.list(form.folder())) {
            for (Path template : files.filter(file -> file.toString().endsWith(".docx")
                            || String.valueOf(file.getFileName()).matches("template(\\.\\w+)?\\.xlsx"))
                    .filter(file -> !FormFolder.isTemporary(file))
                    .sorted()
                    .toList()) {
                TemplateCheck.Columns columns =
                        query -> List.of(queries.view(query).columns());
                mistakes.addAll(
                        template.toString().endsWith(".xlsx")
                                ? ExcelTemplate.problems(template, columns, queries::chart)
                                : TemplateCheck.problems(template, columns, queries::chart));
            }
        }
        return mistakes;
    }
}
