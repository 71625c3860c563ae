package io.landfall.report.query.run;

import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PreprocessStep;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.FormulaWords;
import io.landfall.contract.internal.formula.LimitWords;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.source.Labels;
import io.landfall.report.query.source.ReportSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** The rows of {@code run_steps}: the formulas and steps of the contracts that made the rows, which need not be today's. */
record RunSteps(ReportSource source) {
    static final String COLUMNS =
            "kind STRING, step STRING, channel STRING, definition STRING, files STRING, is_common BOOLEAN";

    private static final int MAX_FILES = 10;
    private static final int HASH_LENGTH = 12;

    /** In the order in which they are applied. */
    private enum Kind {
        UNKNOWN,
        SKIP,
        SCALE,
        TERM,
        SPIKES,
        FORMULA,
        PHASES,
        SQL,
        RULE,
        LIMIT;

        Message title() {
            return switch (this) {
                case UNKNOWN -> Message.NONE;
                case SKIP -> Message.of("run-report.step.skip");
                case SCALE -> Message.of("run-report.step.scale");
                case TERM, SQL -> Message.text("SQL");
                case SPIKES -> Message.of("run-report.step.spikes");
                case FORMULA -> Message.of("run-report.step.formula");
                case PHASES -> Message.of("run-report.step.phases");
                case RULE -> Message.of("run-report.step.rule");
                case LIMIT -> Message.of("run-report.step.limit");
            };
        }
    }

    private record Step(Kind kind, String column, Message definition) {}

    /** Whether a run was made under other formulas, steps, rules, limits, times or looked-up rows than today's. */
    boolean isOutdated(SourceFile run) {
        return source.files().contracts().isOutdated(Version.Stored.of(run.entry()), source.contract());
    }

    private static ContractSql sql(DatasetContract contract) {
        return contract.sql().orElse(new ContractSql("", List.of()));
    }

    /** Each step once, with the runs that went through it. */
    List<Row> rows(List<SourceFile> runs) {
        List<Step> unknown = source.contract().sql().stream()
                .map(any -> new Step(Kind.UNKNOWN, "", Message.of("run-report.unknown-contract")))
                .toList();
        Map<Step, List<SourceFile>> steps = new LinkedHashMap<>();
        for (SourceFile run : runs) {
            source.contractOf(run).map(RunSteps::steps).orElse(unknown).stream()
                    .distinct()
                    .forEach(step -> steps.computeIfAbsent(step, any -> new ArrayList<>())
                            .add(run));
        }
        return steps.entrySet().stream()
                .sorted(Comparator.comparing(step -> step.getKey().kind()))
                .map(step -> row(step.getKey(), step.getValue(), step.getValue().size() == runs.size()))
                .toList();
    }

    private Row row(Step step, List<SourceFile> runs, boolean isCommon) {
        Message files = isCommon
                ? Message.of("run-report.all-runs")
                : Phrases.first(runs.stream().map(SourceFile::label).toList(), MAX_FILES);
        return RowFactory.create(
                step.kind().name().toLowerCase(Locale.ROOT),
                step.kind().title().in(source.language()),
                new Labels(source).of(step.column(), runs.get(0)).whole(),
                step.definition().in(source.language()),
                files.in(source.language()),
                isCommon);
    }

    private static List<Step> steps(DatasetContract contract) {
        Evaluation all = contract.evaluation();
        return Stream.of(
                        contract.preprocess().stream().map(RunSteps::step),
                        sql(contract).columns().stream()
                                .map(term -> new Step(Kind.TERM, term.name(), Message.text(term.term()))),
                        all.spikes().stream()
                                .map(spikes -> new Step(
                                        Kind.SPIKES,
                                        spikes.column(),
                                        Message.of("run-report.mended").with("spike", FormulaWords.of(spikes)))),
                        all.formulas().stream()
                                .map(formula -> new Step(
                                        Kind.FORMULA, formula.column(), FormulaWords.written("", formula.text()))),
                        all.phases().stream()
                                .map(phases -> new Step(
                                        Kind.PHASES,
                                        phases.column(),
                                        Message.of("run-report.first-fit").with("phases", FormulaWords.of(phases)))),
                        Stream.of(sql(contract).text())
                                .filter(text -> !text.isBlank())
                                .map(text -> file(contract, text)),
                        all.rules().stream().map(rule -> new Step(Kind.RULE, "", FormulaWords.of(rule))),
                        all.limits().stream()
                                .map(limit -> new Step(
                                        Kind.LIMIT,
                                        limit.column(),
                                        LimitWords.of(limit).whole())))
                .flatMap(Function.identity())
                .toList();
    }

    /** It is named and not printed: it may be long, or contain what only admins may see. */
    private static Step file(DatasetContract contract, String text) {
        return new Step(
                Kind.SQL,
                "",
                Message.of("run-report.sql")
                        .with("dataset", contract.dataset())
                        .with("hash", FileRef.idOf(contract.dataset(), text).substring(0, HASH_LENGTH)));
    }

    private static Step step(PreprocessStep step) {
        if (step instanceof PreprocessStep.Scale scale) {
            return new Step(
                    Kind.SCALE,
                    step.column(),
                    Message.of("run-report.scaled")
                            .with("factor", scale.factor())
                            .with("offset", scale.offset()));
        }
        return new Step(
                Kind.SKIP,
                step.column(),
                Message.of("run-report.skipped").with("text", ((PreprocessStep.SkipRows) step).equalTo()));
    }
}
