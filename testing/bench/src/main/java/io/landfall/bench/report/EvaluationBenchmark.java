package io.landfall.bench.report;

import io.landfall.bench.data.CaseData;
import io.landfall.bench.result.Spread;
import io.landfall.bench.system.LandfallContestant;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.event.EventData.FileSealed;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What formulas, phases and limits add to the time from the drop of a recording to its DOCX, and how long a preview takes. */
final class EvaluationBenchmark {
    private static final String PLAIN = "plain-runs";
    private static final String JUDGED = "judged-runs";
    private static final String MARKED = "marked";
    private static final int CHANNELS = 300;
    private static final double MAX_RATIO = 1.5;
    private static final double MAX_MARKED_RATIO = 1.2;
    private static final double MAX_PREVIEW_SECONDS = 2;

    /** The least time to open the form and type a formula. */
    private static final int TYPING_SECONDS = 2;

    private static final List<String> FORMULAS = List.of(
            "[c0] / 3.6",
            "[c1] / 9.81",
            "[c2] * [c3] / 1000",
            "SQRT([c4] ^ 2 + [c5] ^ 2)",
            "IF([c6] > 0, [c7], [c8])",
            "ABS([f0] - [f1])",
            "([c9] - 32) * 5 / 9",
            "SMOOTH([c10], 2)",
            "DERIVATIVE([f7])",
            "INTEGRAL([c11])");
    private static final String PHASES = "{seconds: 2, list: [{name: low, when: '[c299] < -50'},"
            + " {name: high, when: '[c299] > 50'}, {name: middle}]}";
    private static final String LIMITS =
            "[{column: f0, atMost: 30}, {column: f3, atMost: 135}, {column: f7, atLeast: -200},"
                    + " {column: c298, atMost: 90, seconds: 3}, {column: c297, atLeast: -95, seconds: 1, phase: low}]";

    private final LandfallContestant landfall;
    private final ReportData data;
    private final Connection duckDb;
    private final Path outbox;

    EvaluationBenchmark(LandfallContestant landfall, ReportData data, Connection duckDb, Path outbox) {
        this.landfall = landfall;
        this.data = data;
        this.duckDb = duckDb;
        this.outbox = outbox;
    }

    /** Writes the contracts. Their reports have six charts each. */
    static void contracts(Path datasets) throws IOException {
        String report = "{form: recording-summary, columns: {time: time%s}, options: {plots: '%s,c297,c298,c299'}}";
        String computed =
                "      - {name: %s, logicalType: %s, customProperties: [{property: landfall.%s, value: %s}]}\n";
        Files.writeString(
                datasets.resolve(PLAIN + ".odcs.yaml"),
                ReportData.contract(PLAIN, report.formatted("", "c0,c4,c10"), CHANNELS));
        String properties = report.formatted(", phase: phase", "f0,f3,f7") + "\n  - {property: landfall.limits, value: "
                + LIMITS + "}";
        for (String dataset : List.of(JUDGED, MARKED)) {
            Files.writeString(
                    datasets.resolve(dataset + ".odcs.yaml"),
                    ReportData.contract(dataset, properties, CHANNELS)
                            + IntStream.range(0, FORMULAS.size())
                                    .mapToObj(i -> computed.formatted(
                                            "f" + i, "number", "formula", "'" + FORMULAS.get(i) + "'"))
                                    .collect(Collectors.joining())
                            + computed.formatted("phase", "string", "phases", PHASES));
        }
    }

    /** All take turns at going first, since the services get faster with each run. */
    void measure(int runs, Terminal terminal) throws Exception {
        dropToDocx(MARKED, runs + 1); // an upload is tried on a run
        landfall.uploadForm(MARKED, ReportData.resource("marked.docx"));
        List<Times> plain = new ArrayList<>();
        List<Times> judged = new ArrayList<>();
        List<Times> marked = new ArrayList<>();
        List<Map.Entry<String, List<Times>>> turns =
                new ArrayList<>(List.of(Map.entry(PLAIN, plain), Map.entry(JUDGED, judged), Map.entry(MARKED, marked)));
        for (int run = 0; run <= runs; run++) {
            for (Map.Entry<String, List<Times>> turn : turns) {
                turn.getValue().add(dropToDocx(turn.getKey(), run));
            }
            Collections.rotate(turns, 1);
        }
        Spread without = say(terminal, "300 channels, plain: ", plain);
        double ratio = say(terminal, "300 channels, judged:", judged).times(without);
        terminal.say(String.format(Locale.ROOT, "judged ÷ plain: %.2f ×; %s", ratio, limit(ratio, MAX_RATIO)));
        previews(runs, terminal);
        compareForms(marked, judged, terminal);
    }

    /** The uploaded form has six charts, like the standard one. */
    private static void compareForms(List<Times> marked, List<Times> standard, Terminal terminal) {
        double ratio = afterSeal(marked).times(afterSeal(standard));
        terminal.say("seal → DOCX: form with marks " + afterSeal(marked).seconds() + ", standard "
                + afterSeal(standard).seconds());
        terminal.say(String.format(Locale.ROOT, "marks ÷ standard: %.2f ×; %s", ratio, limit(ratio, MAX_MARKED_RATIO)));
    }

    private static Spread afterSeal(List<Times> runs) {
        return Spread.of(
                runs.stream().skip(1).map(run -> run.docx() - run.sealed()).toList());
    }

    /** As the page does: it previews a rule when it opens, and a formula waits for that answer. */
    private void previews(int runs, Terminal terminal) throws IOException, InterruptedException {
        double opening =
                landfall.preview(JUDGED, "rule:1", Edit.of("", Attribute.RULES, List.of(Map.of("formula", "1 = 1"))));
        List<Double> previews = new ArrayList<>();
        for (int run = 0; run <= runs; run++) {
            String formula = "SMOOTH([c" + (20 + run) + "], 2) / 3.6";
            previews.add(landfall.preview(JUDGED, "f7", Edit.of("f7", Attribute.FORMULA, formula)));
        }
        double first = Math.max(0, opening - TYPING_SECONDS) + previews.get(0);
        Spread later = Spread.of(previews.subList(1, previews.size()));
        terminal.say(String.format(Locale.ROOT, "the page opens and has the file read: %.2f s", opening));
        terminal.say(String.format(
                Locale.ROOT,
                "first preview, asked %d s after the page opened: %.2f s; %s",
                TYPING_SECONDS,
                first,
                limit(first, MAX_PREVIEW_SECONDS)));
        terminal.say("later previews " + later.seconds() + "; " + limit(later.median(), MAX_PREVIEW_SECONDS));
    }

    /** Seconds since the drop. */
    private record Times(double sealed, double docx) {}

    private Times dropToDocx(String dataset, int run) throws Exception {
        CaseData recording = data.recording(duckDb, dataset, CHANNELS, run);
        double sealed = landfall.dropToSealed(recording).seconds();
        FileSealed file = landfall.sealed().get(0);
        if (file.rows().stored() != file.rows().read()) {
            throw new IOException(file.file().name() + " was not stored whole: " + file.rows());
        }
        double docx =
                ReportBenchmark.await(outbox.resolve(dataset), file.file().key() + ".docx", landfall.lastSealed());
        // its other documents must not slow the next run
        ReportBenchmark.await(outbox.resolve(dataset), file.file().key() + ".json", landfall.lastSealed());
        return new Times(sealed, sealed + docx);
    }

    private static Spread say(Terminal terminal, String name, List<Times> runs) {
        Spread docx = Spread.of(runs.stream().skip(1).map(Times::docx).toList());
        Spread sealed = Spread.of(runs.stream().skip(1).map(Times::sealed).toList());
        terminal.say(name + " drop → DOCX " + docx.seconds() + ", drop → seal " + sealed.seconds());
        return docx;
    }

    private static String limit(double found, double max) {
        return "limit " + max + (found <= max ? " held" : " missed");
    }
}
