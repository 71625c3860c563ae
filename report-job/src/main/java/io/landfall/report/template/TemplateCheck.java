package io.landfall.report.template;

import io.landfall.contract.form.ChartFile;
import io.landfall.contract.form.InvalidFormException;
import io.landfall.report.form.ReportRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the mistakes of a template without filling it. */
public final class TemplateCheck {
    private final Columns columns;
    private final Function<String, ChartFile> charts;
    private final List<String> problems = new ArrayList<>();

    /** Columns of queries. */
    @FunctionalInterface
    public interface Columns {
        /** The columns of a query or table; throws an exception with the reason if there is none. */
        List<String> of(String query);
    }

    private TemplateCheck(Columns columns, Function<String, ChartFile> charts) {
        this.columns = columns;
        this.charts = charts;
    }

    /** What is wrong, each with the text where it stands. */
    public static List<String> problems(Path template, Columns columns, Function<String, ChartFile> charts)
            throws IOException {
        try (WordFile file = WordFile.open(template)) {
            return Stream.concat(Stream.of(file.body()), file.edges().stream())
                    .map(part -> Word.below(part, "p").stream()
                            .map(paragraph -> new ParagraphText(paragraph).text())
                            .toList())
                    .flatMap(texts -> problems(String.valueOf(template.getFileName()), texts, columns, charts).stream())
                    .distinct()
                    .toList();
        } catch (ReportRefusedException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    /** What is wrong with the paragraphs or cells of a place, which are given in their order. */
    public static List<String> problems(
            String place, List<String> texts, Columns columns, Function<String, ChartFile> charts) {
        TemplateCheck check = new TemplateCheck(columns, charts);
        check.look(texts);
        return check.problems.stream()
                .distinct()
                .map(problem -> place + ": " + problem)
                .toList();
    }

    private void look(List<String> texts) {
        Deque<Mark> open = new ArrayDeque<>();
        for (String text : texts) {
            Mark.ofColumn(text).ifPresent(mark -> attempt(() -> columns.of(mark.query())));
            for (Mark mark : Mark.in(text)) {
                if (!mark.ends()) {
                    open.push(mark);
                    attempt(() -> columns.of(mark.query()));
                } else if (open.isEmpty() || !open.pop().query().equals(mark.query())) {
                    problems.add(mark.text() + " does not end the section that was begun last");
                }
            }
            Placeholder.in(text).forEach(this::look);
        }
        open.forEach(mark -> problems.add(mark.text() + " has no end"));
    }

    private void look(Placeholder place) {
        attempt(() -> {
            if (place.isChart()) {
                ChartFile chart = charts.apply(place.column());
                List<String> wanted = Stream.of(List.of(chart.x()), chart.y(), List.of(chart.series(), chart.panels()))
                        .flatMap(List::stream)
                        .filter(column -> !column.isEmpty())
                        .toList();
                wanted.forEach(column -> has("chart " + place.column(), chart.data(), column));
                Stream.concat(Stream.of(chart.xTitle(), chart.yTitle()), chart.names().values().stream())
                        .flatMap(text -> text.byLanguage().values().stream())
                        .flatMap(text -> Placeholder.in(text).stream())
                        .forEach(this::look);
            } else {
                has("{{" + place.query() + "." + place.column() + "}}", place.query(), place.column());
            }
        });
    }

    private void has(String place, String query, String column) {
        List<String> known = columns.of(query);
        if (!known.contains(column)) {
            problems.add(place + ": " + query + " has no column " + column + "; it has " + String.join(", ", known));
        }
    }

    private void attempt(Runnable look) {
        try {
            look.run();
        } catch (ReportRefusedException | InvalidFormException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
    }
}
