package io.landfall.bench.result;

import io.landfall.bench.contestant.ContestantKind;
import io.landfall.bench.data.BenchCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Results as a table: for the terminal, or in Markdown. */
public final class BenchmarkTable {
    private static final List<String> HEAD = List.of(
            "contestant", "wall s", "min–max", "CPU s", "peak MB", "ours ÷ its wall", "ours ÷ its CPU", "limit");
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

    public static List<String> markdown(List<ContestantSummary> summaries, String caseName) {
        List<String> lines = new ArrayList<>();
        lines.add("| " + String.join(" | ", HEAD) + " |");
        lines.add("|---|" + "---:|".repeat(HEAD.size() - 2) + "---|");
        rows(summaries, caseName).forEach(row -> lines.add("| " + String.join(" | ", row) + " |"));
        return lines;
    }

    private static List<List<String>> rows(List<ContestantSummary> summaries, String caseName) {
        List<List<String>> rows = new ArrayList<>();
        List<ContestantSummary> all = ContestantSummary.ofCase(summaries, caseName);
        for (ContestantSummary summary : all) {
            if (!summary.contestant().equals(ContestantSummary.OURS)) {
                rows.add(peerRow(summary, summary.ours(all)));
                continue;
            }
            rows.add(row(summary, Optional.empty(), besidePlain(summary, summaries)));
            Spread settling = summary.further().get("dropToSealedSeconds");
            if (settling != null) {
                Optional<Spread> cpu = Optional.ofNullable(summary.further().get("dropToSealedCpuSeconds"));
                rows.add(partRow("with settling", settling, cpu, List.of(), all));
            }
            Spread serial = summary.further().get("serialCpuSeconds");
            if (serial != null) {
                rows.add(serialRow(summary, serial));
            }
            Spread draft = summary.further().get("draftSeconds");
            if (draft != null) {
                rows.add(partRow("draft", draft, Optional.empty(), RatioLimit.DRAFT, all));
            }
        }
        return rows;
    }

    private static List<String> serialRow(ContestantSummary ours, Spread serial) {
        double percent = 100 * serial.times(ours.cpu());
        String share = String.format(Locale.ROOT, "%s (%.0f %%)", seconds(serial.median()), percent);
        String verdict = Optional.ofNullable(RatioLimit.SERIAL_PERCENT.get(ours.caseName()))
                .map(limit -> "≤ " + limit + (percent <= limit ? " % held" : " % missed"))
                .orElse("");
        return List.of("Landfall, serial work", "", "", share, "", "", "", verdict);
    }

    /** Empty unless the case has such a limit, and {@code plain} was measured too. */
    private static String besidePlain(ContestantSummary ours, List<ContestantSummary> summaries) {
        Optional<RatioLimit> limit = RatioLimit.find(RatioLimit.BESIDE_PLAIN, ours.caseName(), ours.contestant());
        return ContestantSummary.ofCase(summaries, BenchCase.PLAIN.word()).stream()
                .filter(plain -> plain.contestant().equals(ours.contestant()))
                .findFirst()
                .map(plain -> ours.wall().times(plain.wall()))
                .flatMap(wallRatio -> limit.map(one -> ratio(wallRatio) + " × our plain, " + verdict(one, wallRatio)))
                .orElse("");
    }

    private static List<String> peerRow(ContestantSummary peer, Optional<ContestantSummary> ours) {
        Optional<RatioLimit> limit = RatioLimit.find(RatioLimit.FROM_DROP, peer.caseName(), peer.contestant());
        return row(
                peer,
                ours,
                ours.flatMap(own -> limit.map(one -> verdict(one, own.wall().times(peer.wall()))))
                        .orElse(""));
    }

    private static List<String> row(ContestantSummary summary, Optional<ContestantSummary> ours, String verdict) {
        double wallRatio = ours.map(one -> one.wall().times(summary.wall())).orElse(Double.NaN);
        double cpuRatio = ours.map(one -> cpuRatio(one.cpu(), summary)).orElse(Double.NaN);
        return List.of(
                title(summary),
                seconds(summary.wall().median()),
                range(summary.wall()),
                seconds(summary.cpu().median()),
                "%.0f".formatted(summary.peak().median() / MEGABYTE),
                ratio(wallRatio),
                ratio(cpuRatio),
                verdict);
    }

    /** Compares a time of Landfall with each contestant that has one of these limits. */
    private static List<String> partRow(
            String part, Spread wall, Optional<Spread> cpu, List<RatioLimit> limits, List<ContestantSummary> others) {
        List<String> verdicts = new ArrayList<>();
        for (ContestantSummary other : others) {
            double wallRatio = wall.times(other.wall());
            RatioLimit.find(limits, other.caseName(), other.contestant())
                    .ifPresent(limit -> verdicts.add("%s × %s, %s"
                            .formatted(ratio(wallRatio), title(other).split("[ ,]", 2)[0], verdict(limit, wallRatio))));
        }
        return List.of(
                "Landfall, " + part,
                seconds(wall.median()),
                range(wall),
                cpu.map(own -> seconds(own.median())).orElse(""),
                "",
                "",
                "",
                String.join("; ", verdicts));
    }

    private static double cpuRatio(Spread ours, ContestantSummary other) {
        return ours.median() / Math.max(0.01, other.cpu().median());
    }

    private static String title(ContestantSummary summary) {
        return ContestantKind.named(summary.contestant())
                .map(ContestantKind::title)
                .orElse(summary.contestant());
    }

    private static String verdict(RatioLimit limit, double wallRatio) {
        return "≤ " + ratio(limit.wall()) + (limit.isMet(wallRatio) ? " held" : " missed");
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
