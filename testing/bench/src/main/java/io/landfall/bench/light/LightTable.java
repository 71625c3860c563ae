package io.landfall.bench.light;

import io.landfall.bench.result.Spread;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The figures of all turns: the median and range of each installation, and the ratio of the first to the second. */
final class LightTable {
    static final String MEMORY = "idle memory (PSS), MB";
    static final String CPU = "idle CPU, % of a core";
    static final String EDITS = "idle HDFS edits an hour";
    static final String LATER_PDF = "PDF after a rest, s";
    static final String PAUSE = "pause of a redeploy, s";

    /** The largest ratios to release 1.1, and for the last two to 1.2. */
    private static final Map<String, Double> LIMITS =
            Map.of(CloudRequests.REQUESTS, 0.1, MEMORY, 0.7, CPU, 0.4, EDITS, 0.05, LATER_PDF, 0.7, PAUSE, 0.7);

    private final Map<String, Map<Integer, List<Double>>> figures = new LinkedHashMap<>();

    void add(int installation, Map<String, Double> turn) {
        turn.forEach((name, value) -> figures.computeIfAbsent(name, any -> new TreeMap<>())
                .computeIfAbsent(installation, any -> new ArrayList<>())
                .add(value));
    }

    static String line(Map<String, Double> turn) {
        return turn.entrySet().stream()
                .map(figure -> String.format(Locale.ROOT, "%s %.1f", figure.getKey(), figure.getValue()))
                .collect(Collectors.joining("; "));
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        figures.forEach((name, installations) -> {
            List<Spread> spreads =
                    installations.values().stream().map(Spread::of).toList();
            String values = spreads.stream()
                    .map(one -> String.format(Locale.ROOT, "%.1f (%.1f–%.1f)", one.median(), one.least(), one.most()))
                    .collect(Collectors.joining(" beside "));
            String ratio = spreads.size() < 2 ? "" : judged(name, spreads.get(0).times(spreads.get(1)));
            lines.add("%-32s %s%s".formatted(name, values, ratio));
        });
        return lines;
    }

    private static String judged(String name, double ratio) {
        Double limit = LIMITS.get(name);
        return String.format(Locale.ROOT, " = %.3f ×", ratio)
                + (limit == null ? "" : ", limit " + limit + (ratio <= limit ? " held" : " missed"));
    }
}
