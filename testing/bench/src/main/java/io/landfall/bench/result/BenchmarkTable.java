package io.landfall.bench.result;

import io.landfall.bench.contestant.ContestantKind;
import io.landfall.bench.data.BenchCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Results as a table: for the terminal, or in Markdown. */
public final class BenchmarkTable {
    private static final List<String> HEAD =
            List.of("contestant", "wall s", "min–max", "CPU s", "peak MB", "ours ÷ its wall", "ours ÷ its CPU", "bar");
    private static final double MEGABYTE = 1e6;

    private BenchmarkTable() {}

    /** Lines of text in columns for one case. */
    public static List<String> text(List<ContestantSummary> summaries, String caseName) {
        List<List<String>> rows = rows(summaries, caseName);
        rows.add(0, HEAD);
        int[] widths = new int[HEAD.size()];
        for (List<String> row : rows) {
            for (int c = 0; c < widths.length; c++) {
                widths[c] = Math.max(widths[c], row.get(c).length());
            }
        }
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int c = 0; c < widths.length; c++) {
                String pad = " ".repeat(widths[c] - row.get(c).length());
                line.append(c == 0 ? row.get(c) + pad : "  " + pad + row.get(c));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    /** The table of one case in Markdown. */
    public static List<String> markdown(List<ContestantSummary> summaries, String caseName) {
        List<String> lines = new ArrayList<>();
        lines.add("| " + String.join(" | ", HEAD) + " |");
        lines.add("|---|" + "---:|".repeat(HEAD.size() - 2) + "---|");
        rows(summaries, caseName).forEach(row -> lines.add("| " + String.join(" | ", row) + " |"));
        return lines;
    }

    private static List<List<String>> rows(List<ContestantSummary> summaries, String caseName) {
        List<List<String>> rows = new ArrayList<>();
        // A workbook is decoded while it lands, so the time after landing is only a part of the work.
        boolean comparable = !caseName.equals(BenchCase.WORKBOOK.word());
        for (ContestantSummary summary : ContestantSummary.ofCase(summaries, caseName)) {
            Optional<ContestantSummary> ours = summary.ours(summaries);
            boolean isOurs = summary.contestant().equals(ContestantSummary.OURS);
            rows.add(row(summary, isOurs || !comparable ? Optional.empty() : ours));
            if (isOurs && summary.further().containsKey("dropToSealedSeconds")) {
                rows.add(dropRow(summary, summaries));
            }
            Spread draft = summary.further().get("draftSeconds");
            if (draft != null) {
                String bar = verdict(RatioLimit.DRAFT, draft.median(), ContestantSummary.ofCase(summaries, caseName))
                        .orElse("");
                rows.add(List.of("Landfall, draft", seconds(draft.median()), range(draft), "", "", "", "", bar));
            }
        }
        return rows;
    }

    private static List<String> row(ContestantSummary summary, Optional<ContestantSummary> ours) {
        double wallRatio =
                ours.map(one -> one.wall().median() / summary.wall().median()).orElse(Double.NaN);
        double cpuRatio = ours.map(
                        one -> one.cpu().median() / Math.max(0.01, summary.cpu().median()))
                .orElse(Double.NaN);
        String title = ContestantKind.named(summary.contestant())
                .map(ContestantKind::title)
                .orElse(summary.contestant());
        return List.of(
                title,
                seconds(summary.wall().median()),
                range(summary.wall()),
                seconds(summary.cpu().median()),
                "%.0f".formatted(summary.peak().median() / MEGABYTE),
                ratio(wallRatio),
                ratio(cpuRatio),
                ours.isEmpty() ? "" : target(summary, wallRatio, cpuRatio));
    }

    /** Landfall's time from drop to seal, including the settle time. */
    private static List<String> dropRow(ContestantSummary summary, List<ContestantSummary> summaries) {
        Spread wall = summary.further().get("dropToSealedSeconds");
        Spread cpu = summary.further().get("dropToSealedCpuSeconds");
        Spread settle = summary.further().get("settleSeconds");
        String settled = settle == null ? "" : " (%s s of it to settle)".formatted(seconds(settle.median()));
        return List.of(
                "Landfall, drop → sealed" + settled,
                wall == null ? "" : seconds(wall.median()),
                wall == null ? "" : range(wall),
                cpu == null ? "" : seconds(cpu.median()),
                "",
                "",
                "",
                wall == null || settle == null ? "" : dropTarget(summary, wall.median() - settle.median(), summaries));
    }

    private static String dropTarget(ContestantSummary ours, double seconds, List<ContestantSummary> summaries) {
        return verdict(RatioLimit.FROM_DROP, seconds, ContestantSummary.ofCase(summaries, ours.caseName()))
                .map(text -> "without settling " + text)
                .orElse("");
    }

    /** Compares a time of Landfall with each contestant that has one of these limits. */
    private static Optional<String> verdict(List<RatioLimit> limits, double seconds, List<ContestantSummary> others) {
        List<String> verdicts = new ArrayList<>();
        for (ContestantSummary other : others) {
            Optional<RatioLimit> limit = RatioLimit.find(limits, other.caseName(), other.contestant());
            if (limit.isPresent()) {
                double ratio = seconds / other.wall().median();
                double bar = limit.get().wall();
                String name = ContestantKind.named(other.contestant())
                        .orElseThrow()
                        .title()
                        .split("[ ,]", 2)[0];
                verdicts.add(
                        "%s × %s, ≤ %s %s".formatted(ratio(ratio), name, ratio(bar), ratio <= bar ? "held" : "missed"));
            }
        }
        return verdicts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", verdicts));
    }

    private static String target(ContestantSummary summary, double wallRatio, double cpuRatio) {
        return RatioLimit.of(summary.caseName(), summary.contestant())
                .map(target -> "≤ " + ratio(target.wall())
                        + target.cpu().map(cpu -> ", CPU ≤ " + ratio(cpu)).orElse("")
                        + (target.isMet(wallRatio, cpuRatio) ? " held" : " missed"))
                .orElse("");
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, seconds < 10 ? "%.2f" : "%.1f", seconds);
    }

    private static String range(Spread spread) {
        return seconds(spread.least()) + "–" + seconds(spread.most());
    }

    private static String ratio(double ratio) {
        return Double.isNaN(ratio)
                ? ""
                : String.format(Locale.ROOT, ratio < 0.2 ? "%.3f" : ratio < 10 ? "%.2f" : "%.1f", ratio);
    }
}
