package io.landfall.bench.result;

import io.landfall.bench.data.BenchCase;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What the benchmark writes into the page on performance: a heading, a table and its circumstances for each case. */
final class PerformancePage {

    private static final String HEADING = "### ";

    private PerformancePage() {}

    /** The lines of the section with the measured cases put in. The other cases keep their lines. */
    static List<String> section(List<String> old, Machine machine, Report.Measured measured) {
        Map<BenchCase, List<String>> cases = new EnumMap<>(BenchCase.class);
        List<String> current = new ArrayList<>();
        for (String line : old) {
            if (line.startsWith(HEADING)) {
                current = new ArrayList<>();
                cases.put(named(line.substring(HEADING.length()).split(":", 2)[0]), current);
            }
            current.add(line);
        }
        measured.cases().forEach(name -> cases.put(named(name), lines(name, machine, measured)));
        List<String> blocks = cases.values().stream()
                .map(lines -> String.join("\n", lines).strip())
                .toList();
        return String.join("\n\n", blocks).lines().toList();
    }

    private static BenchCase named(String name) {
        return BenchCase.named(name)
                .orElseThrow(() -> new IllegalArgumentException("docs/performance.md has an unknown case: " + name));
    }

    private static List<String> lines(String caseName, Machine machine, Report.Measured measured) {
        List<ContestantSummary> summaries = ContestantSummary.of(measured.runs());
        List<String> lines = new ArrayList<>(List.of(HEADING + BenchCase.title(caseName, measured.scale()), ""));
        lines.addAll(BenchmarkTable.markdown(summaries, caseName));
        lines.add("");
        lines.add(String.format(
                Locale.ROOT,
                "Medians of %d runs; seed %d; %d cores, %.0f GB of memory, %s, %s; commit %s.",
                ContestantSummary.ofCase(summaries, caseName).get(0).runs(),
                measured.seed(),
                machine.cores(),
                machine.memoryBytes() / 1e9,
                machine.system(),
                machine.java(),
                machine.commit()));
        return lines;
    }
}
