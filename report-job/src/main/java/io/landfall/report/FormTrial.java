package io.landfall.report;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.report.consolidation.Consolidation;
import io.landfall.report.excel.ExcelTemplate;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.job.FilledForm;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.QueryFailure;
import io.landfall.report.query.source.Extent;
import io.landfall.report.query.source.ReportSource;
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
    private final String language;

    /** The language applies if neither the form nor the binding has one. */
    FormTrial(SparkSession spark, FormFolder form, DatasetContract contract, ReportBinding binding, String language) {
        this.spark = spark;
        this.form = form;
        this.contract = contract;
        this.binding = binding;
        this.assumed = new AssumedColumns(form, contract, binding);
        this.language = form.file().language().isEmpty()
                ? binding.language().orElse(language)
                : form.file().language();
    }

    /**
     * What a trial found.
     *
     * @param warnings failures that may come from the made-up values alone
     * @param risks what works with the made-up values, but may fail with others
     * @param fitsDataset whether all names and types were right, so that another dataset would do no better
     */
    record Findings(List<String> mistakes, List<String> warnings, List<String> risks, boolean fitsDataset) {}

    /** How many of the form's columns have values. */
    int boundColumns() {
        return binding.columns().size();
    }

    Findings run() throws IOException {
        Path folder = Files.createTempDirectory("landfall-check-");
        try {
            return run(new org.apache.hadoop.fs.Path(folder.toUri()), List.of());
        } finally {
            FileUtil.fullyDelete(folder.toFile());
        }
    }

    /** Writes the made-up rows below a folder that all of Spark's workers can read. Figures may name the others, which have no rows there. */
    Findings run(org.apache.hadoop.fs.Path root, List<DatasetContract> others) throws IOException {
        List<LedgerEntry> sample = List.of(SampleFile.write(spark, root, contract, assumed.values()));
        FormQueries queries = new FormQueries(spark, root, source(sample, language));
        FormQueries withoutRows = new FormQueries(spark, root, source(List.of(), language));
        queries.useDatasets(others);
        withoutRows.useDatasets(others);
        List<String> mistakes = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<String> risks = new ArrayList<>();
        boolean fits = true;
        for (String query : form.queries().keySet()) {
            try {
                queries.run(query);
            } catch (ReportRefusedException e) {
                if (assumed.learnFrom(e)) {
                    return run(root, others);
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
        // Made-up rows have no lines of a fixed form.
        if (mistakes.isEmpty() && warnings.isEmpty() && !Consolidation.fills(form, language)) {
            for (String each : languages()) {
                try (FilledForm filled = FilledForm.of(source(sample, each), queries)) {
                    filled.warning().ifPresent(risk -> risks.add(risk.in("en")));
                } catch (ReportRefusedException e) {
                    (QueryFailure.dependsOnValues(e) ? warnings : mistakes).add(String.valueOf(e.getMessage()));
                }
            }
        }
        return new Findings(mistakes, warnings, risks, fits);
    }

    /** The formulas of a workbook are checked by calculating them, so the other language's is filled too. */
    private List<String> languages() {
        String other = language.equals("ru") ? "en" : "ru";
        boolean hasOwn =
                form.workbook(other).isPresent() && !form.workbook(other).equals(form.workbook(language));
        return hasOwn && form.file().language().isEmpty() ? List.of(language, other) : List.of(language);
    }

    private ReportSource source(List<LedgerEntry> files, String inLanguage) {
        return new ReportSource(form, contract, binding, DatasetFiles.of(contract, files), Extent.ALL, inLanguage);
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
