package io.landfall.report.excel;

import io.landfall.contract.message.Message;
import io.landfall.report.excel.RowLayout.Copy;
import io.landfall.report.excel.RowLayout.Repetition;
import io.landfall.report.excel.RowLayout.Run;
import io.landfall.report.form.ReportRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.poi.ss.util.CellReference;

/** Rewrites the references in formulas of a template for the filled sheets. It works on the text: POI's formula shifter moves references, but does not extend a range over repeated rows. */
final class References {
    private static final Pattern TOKEN = Pattern.compile("""
            "[^"]*+" | \\[[^\\]]*+]
            | (?<function>[\\p{L}\\d_.]*+)\\( | \\) | , | \\{[^}]*+}
            | (?<sheet>(?:'[^']*+')++! | [\\p{L}\\d_.]++!)?
              (?: (?<left>\\$?[A-Z]{1,3}\\$? | \\$?(?=\\d++:)) (?<top>\\d{1,7})
                  (?: :(?<right>\\$?[A-Z]{0,3}\\$?) (?<bottom>\\d{1,7}) )? (?![\\p{L}\\d_.])
                | [\\p{L}\\d_.$]++ )
            """, Pattern.COMMENTS);

    /** Functions for which several ranges mean the same as one. */
    private static final Set<String> AGGREGATES = Set.of(
            "SUM", "MIN", "MAX", "AVERAGE", "COUNT", "COUNTA", "PRODUCT", "MEDIAN", "STDEV", "SUMSQ", "SUBTOTAL");

    /** POI knows no more arguments of these functions. */
    private static final int MAX_ARGUMENTS = 28;

    private final Map<String, RowLayout> sheets;
    private final RowLayout own;
    private final CellWriter writer;

    /** Takes the layouts by the names of their sheets, and that of the sheet with the formulas. */
    References(Map<String, RowLayout> sheets, RowLayout own, CellWriter writer) {
        this.sheets = sheets;
        this.own = own;
        this.writer = writer;
    }

    /** The formula of a cell, which has a place in the template. */
    String inCell(String formula, Copy row, int column, Supplier<String> place) {
        RangeCalls calls = new RangeCalls();
        String text = rewrite(formula, calls, (reference, function) -> {
            RowLayout layout = layout(reference);
            List<Repetition> within = layout.equals(own) ? row.within() : List.of();
            boolean isAbove = reference
                    .group()
                    .equals(CellReference.convertNumToColString(column)
                            + row.origin().index());
            if (isAbove
                    && !within.isEmpty()
                    && within.get(within.size() - 1).first() == row.origin().index()) {
                return reference.group("left") + row.index(); // as if filled down: a number or a balance goes on
            }
            if (!within.isEmpty() && isRunning(reference)) {
                return running(reference, function, within, calls);
            }
            if (reference.group("right") == null && !AGGREGATES.contains(function)) {
                return moved(reference, within);
            }
            List<Run> runs = layout.runs(top(reference), bottom(reference), around(reference, within));
            return AGGREGATES.contains(function) ? arguments(reference, function, runs) : whole(reference, runs, calls);
        });
        calls.wrong().ifPresent(function -> {
            throw new ReportRefusedException(
                    Message.of("form.rows-between").with("cell", place.get()).with("function", function));
        });
        return text;
    }

    private String running(Matcher reference, String function, List<Repetition> within, RangeCalls calls) {
        RowLayout layout = layout(reference);
        int last = layout.last(bottom(reference), within);
        List<Run> all = layout.runs(top(reference), bottom(reference), within.subList(0, within.size() - 1));
        List<Run> runs = all.stream()
                .takeWhile(run -> run.first() <= last || run.equals(all.get(0)))
                .map(run -> new Run(run.first(), Math.min(last, run.last())))
                .toList();
        return AGGREGATES.contains(function) && hasValuesBetween(reference, runs)
                ? arguments(reference, function, runs)
                : whole(reference, runs, calls);
    }

    /** One range from the first run to the last. */
    private String whole(Matcher reference, List<Run> runs, RangeCalls calls) {
        String whole = range(
                reference,
                new Run(runs.get(0).first(), runs.get(runs.size() - 1).last()));
        RowLayout layout = layout(reference);
        int left = column(reference, "left");
        boolean isOneColumn = left >= 0 && left == column(reference, "right");
        calls.range(
                whole,
                runs,
                ranges(reference, runs),
                hasValuesBetween(reference, runs),
                () -> layout.between(runs).map(row -> isOneColumn ? writer.label(row, left) : Optional.empty()));
        return whole;
    }

    private boolean hasValuesBetween(Matcher reference, List<Run> runs) {
        int right = column(reference, "right");
        return layout(reference)
                .hasValuesBetween(runs, column(reference, "left"), right < 0 ? Integer.MAX_VALUE : right);
    }

    private static int column(Matcher reference, String side) {
        return CellReference.convertColStringToIndex(reference.group(side).replace("$", ""));
    }

    /** A formula or range outside the cells, such as the print area. */
    String outside(String formula) {
        return rewrite(formula, new RangeCalls(), (reference, function) -> moved(reference, List.of()));
    }

    /** Ranges that cover all copies of their cells, and no others. */
    String allCopies(String ranges, String separator) {
        return rewrite(ranges, new RangeCalls(), (reference, function) -> {
            List<Run> runs = layout(reference).runs(top(reference), bottom(reference), List.of());
            return String.join(separator, ranges(reference, runs));
        });
    }

    /** The function is that of which the reference is a whole argument; empty if there is none. */
    private static String rewrite(String formula, RangeCalls calls, BiFunction<Matcher, String, String> change) {
        Matcher token = TOKEN.matcher(formula);
        int done = 0;
        while (token.find()) {
            calls.text().append(formula, done, token.start());
            done = token.end();
            String text = token.group();
            if (token.group("function") != null) {
                calls.begin(token.group("function").toUpperCase(Locale.ROOT));
            } else if (text.equals(")")) {
                calls.end();
            } else if (text.equals(",")) {
                calls.nextArgument();
            } else if (token.group("top") != null) {
                boolean isArgument = !calls.function().isEmpty()
                        && formula.substring(0, token.start()).matches("(?s).*[(,]\\s*")
                        && formula.substring(token.end()).matches("(?s)\\s*[),].*");
                text = change.apply(token, isArgument ? calls.function() : "");
            } else if (!text.matches("(?s)[\"\\d].*|TRUE|FALSE")) {
                calls.unknownRange();
            }
            calls.text().append(text);
        }
        return calls.text().append(formula, done, formula.length()).toString();
    }

    /** Such as {@code D$5:D5}. */
    private static boolean isRunning(Matcher reference) {
        return reference.group("right") != null
                && reference.group("left").endsWith("$")
                && !reference.group("right").endsWith("$");
    }

    private String moved(Matcher reference, List<Repetition> within) {
        RowLayout layout = layout(reference);
        List<Repetition> around = around(reference, within);
        int first = layout.first(top(reference), around);
        return range(
                reference,
                new Run(
                        first,
                        reference.group("right") == null
                                ? first
                                : Math.max(first, layout.last(bottom(reference), around))));
    }

    /** In a repeated row, {@code D$5:D$5} means all its copies. */
    private List<Repetition> around(Matcher reference, List<Repetition> within) {
        boolean isFixed = reference.group("right") != null
                && reference.group("left").endsWith("$")
                && reference.group("right").endsWith("$");
        boolean isOwnCopy = !within.isEmpty()
                && layout(reference).copies(bottom(reference), within).stream()
                        .limit(1)
                        .anyMatch(copy -> copy.within().equals(within));
        return isFixed && isOwnCopy ? within.subList(0, within.size() - 1) : within;
    }

    private static String arguments(Matcher reference, String function, List<Run> rows) {
        List<String> runs = ranges(reference, rows);
        if (runs.size() <= MAX_ARGUMENTS || !Set.of("SUM", "MIN", "MAX").contains(function)) {
            return String.join(",", runs);
        }
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < runs.size(); i += MAX_ARGUMENTS) {
            parts.add(function + "(" + String.join(",", runs.subList(i, Math.min(runs.size(), i + MAX_ARGUMENTS)))
                    + ")");
        }
        return String.join(",", parts);
    }

    private static List<String> ranges(Matcher reference, List<Run> runs) {
        return runs.stream().map(run -> range(reference, run)).toList();
    }

    private static String range(Matcher reference, Run rows) {
        String left = reference.group("left");
        String start = Objects.toString(reference.group("sheet"), "") + left + (rows.first() + 1);
        return reference.group("right") == null && rows.first() == rows.last()
                ? start
                : start + ":" + Objects.toString(reference.group("right"), left) + (rows.last() + 1);
    }

    private RowLayout layout(Matcher reference) {
        String sheet = Objects.toString(reference.group("sheet"), "");
        return sheets.getOrDefault(sheet.replaceAll("^'|'?!$", "").replace("''", "'"), own);
    }

    private static int top(Matcher reference) {
        return Math.min(Integer.parseInt(reference.group("top")), second(reference)) - 1;
    }

    private static int bottom(Matcher reference) {
        return Math.max(Integer.parseInt(reference.group("top")), second(reference)) - 1;
    }

    private static int second(Matcher reference) {
        return Integer.parseInt(Objects.toString(reference.group("bottom"), reference.group("top")));
    }
}
