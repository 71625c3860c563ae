package io.landfall.chaos.run;

import io.landfall.deployer.flink.FlinkRest;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.RunningProcess;
import io.landfall.local.system.LandfallSystem;
import java.awt.BasicStroke;
import java.awt.Color;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jfree.chart.ChartUtils;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What processes and data need while a system runs: most values every two minutes, since each costs a full garbage collection. */
final class Measurements {
    private static final Logger LOG = LoggerFactory.getLogger(Measurements.class);
    private static final Duration INTERVAL = Duration.ofMinutes(2);

    /** Often enough to see the level between two bursts. */
    private static final Duration THREADS_INTERVAL = Duration.ofSeconds(10);

    private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
    private static final int LEAST_VALUES = 3;
    private static final double GROWTH = 1.25;
    private static final double MEGABYTE = 1 << 20;
    private static final List<String> FOLDERS = List.of("hdfs", "kafka", "postgres", "logs", "run");

    private final LandfallSystem system;
    private final long begin = System.nanoTime();
    private final Map<Measure, Map<String, XYSeries>> values = new EnumMap<>(Measure.class);

    enum Measure {
        /** What a garbage collection leaves. */
        MEMORY("live memory of processes, MB", 20),
        THREADS("threads", 15),
        FILES("open files", 40),
        STATE("state of the job, KB", 200),
        /** Grows with the data. */
        DISK("disk, MB", Double.MAX_VALUE);

        private final String title;
        private final double slack;

        Measure(String title, double slack) {
            this.title = title;
            this.slack = slack;
        }

        /** Whether the late values are clearly above the early ones. */
        boolean grows(List<Double> early, List<Double> late) {
            return level(late) > GROWTH * level(early) && level(late) > level(early) + slack;
        }

        /** Pools start threads for a burst of work and end them again, so the lower quartile is the level between bursts. */
        private double level(List<Double> values) {
            return values.stream().sorted().toList().get(values.size() / (this == THREADS ? 4 : 2));
        }
    }

    Measurements(LandfallSystem system) {
        this.system = system;
    }

    /** Measures again and again. A process that was just killed has no value. */
    void takeUntilInterrupted() {
        try {
            while (true) {
                take();
                for (long step = 0; step < INTERVAL.dividedBy(THREADS_INTERVAL); step++) {
                    forEachProcess(this::countThreads);
                    TimeUnit.MILLISECONDS.sleep(THREADS_INTERVAL.toMillis());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private interface Probe {
        void take(String name, long pid) throws IOException, InterruptedException;
    }

    private void forEachProcess(Probe probe) throws InterruptedException {
        for (ProcessSpec spec : system.everyProcess()) {
            try {
                Optional<RunningProcess> process = system.table().find(spec.name());
                if (process.isPresent()) {
                    probe.take(spec.name(), process.get().pid());
                }
            } catch (IOException | UncheckedIOException e) {
                LOG.debug("{} was just killed", spec.name(), e);
            }
        }
    }

    private void take() throws InterruptedException {
        forEachProcess(this::takeOf);
        try {
            for (FlinkRest.Job job : system.flink().jobs()) {
                if (!job.hasEnded()) {
                    add(Measure.STATE, "job", system.flink().lastCheckpointBytes(job.id()) / 1024.0);
                }
            }
        } catch (IOException e) {
            LOG.debug("the JobManager was just killed", e);
        }
        for (String folder : FOLDERS) {
            try {
                add(Measure.DISK, folder + "/", size(system.settings().var(folder)) / MEGABYTE);
            } catch (IOException | UncheckedIOException e) {
                LOG.debug("a file in {} was deleted meanwhile", folder, e);
            }
        }
    }

    private void countThreads(String name, long pid) throws IOException {
        add(Measure.THREADS, name, count(pid, "task"));
    }

    private static double count(long pid, String folder) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(pid), folder))) {
            return (double) entries.count();
        }
    }

    private void takeOf(String name, long pid) throws IOException, InterruptedException {
        add(Measure.FILES, name, count(pid, "fd"));
        Process histogram = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        Long.toString(pid),
                        "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        Matcher total = TOTAL.matcher(new String(histogram.getInputStream().readAllBytes(), StandardCharsets.US_ASCII));
        if (total.find()) {
            add(Measure.MEMORY, name, Long.parseLong(total.group(1)) / MEGABYTE);
        }
    }

    private synchronized void add(Measure measure, String name, double value) {
        double minutes =
                (System.nanoTime() - begin) / (double) Duration.ofMinutes(1).toNanos();
        values.computeIfAbsent(measure, first -> new TreeMap<>())
                .computeIfAbsent(name, XYSeries::new)
                .add(minutes, value);
    }

    private static long size(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    /** What needs clearly more in the last quarter than in the second. */
    synchronized List<String> growing() {
        List<String> growing = new ArrayList<>();
        values.forEach((measure, series) -> series.forEach((name, line) -> {
            double length = line.getMaxX();
            List<Double> early = between(line, length / 4, length / 2);
            List<Double> late = between(line, length * 3 / 4, length);
            if (early.size() >= LEAST_VALUES && late.size() >= LEAST_VALUES && measure.grows(early, late)) {
                growing.add(String.format(
                        Locale.ROOT,
                        "%s grows: %s from %.0f to %.0f",
                        name,
                        measure.title,
                        measure.level(early),
                        measure.level(late)));
            }
        }));
        return growing;
    }

    private static List<Double> between(XYSeries line, double from, double to) {
        List<Double> values = new ArrayList<>();
        for (int i = 0; i < line.getItemCount(); i++) {
            if (line.getX(i).doubleValue() >= from && line.getX(i).doubleValue() <= to) {
                values.add(line.getY(i).doubleValue());
            }
        }
        return values;
    }

    /** Writes a picture with all curves, and the values beside it. */
    synchronized Path write(Path folder, String name) throws IOException {
        CombinedDomainXYPlot all = new CombinedDomainXYPlot(new NumberAxis("minutes"));
        List<String> lines = new ArrayList<>(List.of("measure,name,minutes,value"));
        Map<String, Color> colors = new TreeMap<>();

        values.forEach((measure, series) -> {
            XYSeriesCollection data = new XYSeriesCollection();
            XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer(true, false);
            series.forEach((process, line) -> {
                renderer.setSeriesPaint(
                        data.getSeriesCount(), colors.computeIfAbsent(process, first -> color(colors.size())));
                renderer.setSeriesStroke(data.getSeriesCount(), new BasicStroke(2));
                renderer.setSeriesVisibleInLegend(
                        data.getSeriesCount(), measure != Measure.THREADS && measure != Measure.FILES);
                data.addSeries(line);
                for (int i = 0; i < line.getItemCount(); i++) {
                    lines.add(String.format(
                            Locale.ROOT,
                            "%s,%s,%.1f,%.1f",
                            measure,
                            process,
                            line.getX(i).doubleValue(),
                            line.getY(i).doubleValue()));
                }
            });
            XYPlot plot = new XYPlot(data, null, new NumberAxis(measure.title), renderer);
            plot.setBackgroundPaint(Color.WHITE);
            plot.setRangeGridlinePaint(Color.LIGHT_GRAY);
            all.add(plot);
        });
        Files.createDirectories(folder);
        Files.write(folder.resolve(name + ".csv"), lines);
        Path picture = folder.resolve(name + ".png");
        ChartUtils.saveChartAsPNG(picture.toFile(), new JFreeChart(null, null, all, true), 1000, 1300);
        return picture;
    }

    /** Steps of the golden ratio keep any number of hues apart. */
    private static Color color(int index) {
        return Color.getHSBColor(index * 0.618f, 0.9f, 0.9f - 0.2f * (index % 3));
    }
}
