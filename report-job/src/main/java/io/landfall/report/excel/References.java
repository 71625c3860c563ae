package io.landfall.report.excel;

import io.landfall.contract.message.Message;
import io.landfall.report.excel.RowLayout.Copy;
import io.landfall.report.excel.RowLayout.Repetition;
import io.landfall.report.excel.RowLayout.Run;
import io.landfall.report.form.ReportRefusedException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.poi.ss.SpreadsheetVersion;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFCell;

/** Rewrites the references in formulas of a template for the filled sheets. It works on the text: POI's formula shifter moves references, but does not extend a range over repeated rows. */
final class References {
    private static final Pattern TOKEN = Pattern.compile("""
            "[^"]*+" | \\[[^\\]]*+]
            | (?<function>[\\p{L}\\d_.]*+)\\( | \\) | , | \\{[^}]*+}
            | (?<sheet>(?:'[^']*+')++! | [\\p{L}\\d_.]++!)?
              (?: (?<left>\\$?[A-Z]{1,3}\\$? | \\$?(?=\\d++:)) (?<top>\\d{1,7})
                  (?: :(?<right>\\$?[A-Z]{0,3}\\$?) (?<bottom>\\d{1,7}) )? (?![\\p{L}\\d_.])
                | (?<word>[\\p{L}\\d_.$\\\\]++) )
            """, Pattern.COMMENTS);

    /** Functions for which several ranges mean the same as one. */
    private static final Set<String> AGGREGATES = Set.of(
            "SUM", "MIN", "MAX", "AVERAGE", "COUNT", "COUNTA", "PRODUCT", "MEDIAN", "STDEV", "SUMSQ", "SUBTOTAL");

    /** POI knows no more arguments of these functions. */
    private static final int MAX_ARGUMENTS = 28;

    private static final int LAST_COLUMN = SpreadsheetVersion.EXCEL2007.getLastColumnIndex();

    private final Map<String, RowLayout> sheets;
    private final RowLayout own;
    private final CellWriter writer;
    private final Names names;
    private final Extracts extracts;

    /** Takes the layouts by the names of their sheets, and that of the sheet with the formulas. */
    References(Map<String, RowLayout> sheets, RowLayout own, CellWriter writer, Names names, Extracts extracts) {
        this.sheets = sheets;
        this.own = own;
        this.writer = writer;
        this.names = names;
        this.extracts = extracts;
    }

    /** The formula of a template's cell in a copy of its row. */
    String inCell(XSSFCell origin, Copy row) {
        CellFormula formula = new CellFormula(origin, row);
        formula.append(origin.getCellFormula(), false);
        formula.calls.wrong().ifPresent(function -> {
            throw new ReportRefusedException(Message.of("form.rows-between")
                    .with("cell", ExcelTemplate.place(origin))
                    .with("function", function));
        });
        return formula.calls.text();
    }

    /** One formula while it is rewritten. A name gives way to what it stands for where rows must be skipped. */
    private final class CellFormula {
        private final RangeCalls calls;
        private final Copy row;
        private final String above;
        private final Set<String> openNames = new HashSet<>();

        CellFormula(XSSFCell origin, Copy row) {
            this.calls = new RangeCalls(origin.isPartOfArrayFormulaGroup());
            this.row = row;
            this.above = CellReference.convertNumToColString(origin.getColumnIndex())
                    + row.origin().index();
        }

        void append(String part, boolean isArgument) {
            String formula = isArgument ? "(" + part + ")" : " " + part + " ";
            Matcher token = TOKEN.matcher(formula).region(1, formula.length() - 1);
            int done = token.regionStart();
            while (token.find()) {
                calls.append(formula.substring(done, token.start()));
                done = token.end();
                String text = token.group();
                if (token.group("function") != null) {
                    calls.begin(token.group("function").toUpperCase(Locale.ROOT));
                } else if (text.equals(")")) {
                    calls.end(endsArgument(formula, token));
                } else if (text.equals(",")) {
                    calls.nextArgument();
                } else if (text.startsWith("{")) {
                    calls.otherArray();
                } else if (token.group("top") != null) {
                    text = reference(token, isArgument(formula, token));
                } else if (definition(token).isPresent()) {
                    text = name(formula, token, definition(token).orElseThrow());
                } else if (!text.matches("(?s)[\"\\d].*|TRUE|FALSE")) {
                    calls.unknownRange();
                }
                calls.append(text);
            }
            calls.append(formula.substring(done, token.regionEnd()));
        }

        private String name(String formula, Matcher name, String definition) {
            Matcher cells = TOKEN.matcher(definition);
            if (cells.matches() && cells.group("top") != null && isAbsolute(cells)) {
                boolean isAlone = formula.startsWith("(", name.start() - 1) && formula.startsWith(")", name.end());
                if (cells.group("right") == null && !isAlone) {
                    return name.group();
                }
                String text = reference(cells, isArgument(formula, name), List.of());
                return text.equals(moved(cells, List.of())) ? name.group() : text;
            }
            if (cells.matches() && definition(cells).isPresent() && openNames.add(definition)) {
                String text = name(formula, name, definition(cells).orElseThrow());
                openNames.remove(definition);
                return text;
            }
            return namedFormula(name, definition, isArgument(formula, name));
        }

        private String namedFormula(Matcher name, String definition, boolean isArgument) {
            if (!refersTo(definition, range -> runs(range, List.of()).size() > 1, new HashSet<>())) {
                if (definition.contains(":") || definition.contains("(") || definition.contains("{")) {
                    calls.unknownRange();
                }
                return name.group();
            }
            // A relative reference of a name depends on the cell that uses it.
            if (refersTo(definition, range -> !isAbsolute(range), new HashSet<>()) || !openNames.add(definition)) {
                calls.unknownRange();
                if (refersTo(
                        definition,
                        range -> range.group("right") != null && hasValuesBetween(range, runs(range, List.of())),
                        new HashSet<>())) {
                    calls.fixedName(definition);
                }
                return name.group();
            }
            // The areas of a name become arguments, since a union can't join a sheet with its extract.
            boolean takesList = isArgument && AGGREGATES.contains(calls.function());
            append(takesList ? definition : "(" + definition + ")", isArgument);
            openNames.remove(definition);
            return "";
        }

        private String reference(Matcher reference, boolean isArgument) {
            return reference(
                    reference,
                    isArgument,
                    openNames.isEmpty() && layout(reference).equals(own) ? row.within() : List.of());
        }

        private String reference(Matcher reference, boolean isArgument, List<Repetition> within) {
            if (reference.group().equals(above)
                    && !within.isEmpty()
                    && within.get(within.size() - 1).first() == row.origin().index()) {
                return reference.group("left") + row.index(); // as if filled down: a number or a balance goes on
            }
            boolean takesList = isArgument && AGGREGATES.contains(calls.function());
            if (reference.group("right") == null && !takesList) {
                return moved(reference, within);
            }
            boolean isRunning = !within.isEmpty() && isRunning(reference);
            List<Run> runs = isRunning ? running(reference, within) : runs(reference, around(reference, within));
            if (takesList && (!isRunning || hasValuesBetween(reference, runs))) {
                return calls.list(arguments(reference, calls.function(), runs, calls.freeArguments()));
            }
            calls.range(
                    new RangeCalls.Range(
                            runs,
                            ranges(reference, runs),
                            hasValuesBetween(reference, runs),
                            labels(reference, runs),
                            extract(reference, calls.function(), runs),
                            wide(reference, runs)),
                    isArgument);
            return range(reference, whole(runs));
        }
    }

    private static boolean isArgument(String formula, Matcher token) {
        return formula.substring(0, token.start()).matches("(?s).*[(,]\\s*") && endsArgument(formula, token);
    }

    private static boolean endsArgument(String formula, Matcher token) {
        return formula.substring(token.end()).matches("(?s)\\s*[),].*");
    }

    private static boolean isAbsolute(Matcher reference) {
        return (reference.group("left") + Objects.toString(reference.group("right"), ""))
                .matches("(\\$([A-Z]+\\$)?){1,2}");
    }

    private Optional<String> definition(Matcher token) {
        return Optional.ofNullable(token.group("word"))
                .flatMap(word -> names.formula(layout(token).sheet(), word));
    }

    /** Whether a formula has such a reference, also through names. */
    private boolean refersTo(String formula, Predicate<Matcher> wanted, Set<String> seen) {
        Matcher token = TOKEN.matcher(formula);
        while (token.find()) {
            if (token.group("top") != null
                    ? wanted.test(token)
                    : definition(token)
                            .filter(inner -> seen.add(inner) && refersTo(inner, wanted, seen))
                            .isPresent()) {
                return true;
            }
        }
        return false;
    }

    private List<Run> runs(Matcher reference, List<Repetition> within) {
        return layout(reference).runs(top(reference), bottom(reference), within);
    }

    private List<Run> running(Matcher reference, List<Repetition> within) {
        int last = layout(reference).last(bottom(reference), within);
        List<Run> all = runs(reference, within.subList(0, within.size() - 1));
        return all.stream()
                .takeWhile(run -> run.first() <= last || run.equals(all.get(0)))
                .map(run -> new Run(run.first(), Math.min(last, run.last())))
                .toList();
    }

    private static Run whole(List<Run> runs) {
        return new Run(runs.get(0).first(), runs.get(runs.size() - 1).last());
    }

    private RangeCalls.Labels labels(Matcher reference, List<Run> runs) {
        RowLayout layout = layout(reference);
        int left = column(reference, "left");
        boolean isOneColumn = left >= 0 && left == column(reference, "right");
        return () -> layout.between(runs).map(row -> isOneColumn ? writer.label(row, left) : Optional.empty());
    }

    private Supplier<RangeCalls.Range> wide(Matcher reference, List<Run> runs) {
        return wide(layout(reference), runs, extract(reference, "OFFSET", runs));
    }

    private static Supplier<RangeCalls.Range> wide(
            RowLayout layout, List<Run> runs, Optional<Supplier<String>> extract) {
        return () -> new RangeCalls.Range(
                runs,
                List.of(),
                layout.hasValuesBetween(runs, 0, LAST_COLUMN),
                () -> Stream.of(Optional.empty()),
                extract,
                wide(layout, runs, extract));
    }

    /** Empty if the function reads more than values, such as which of them are subtotals. */
    private Optional<Supplier<String>> extract(Matcher token, String function, List<Run> runs) {
        if (function.equals("ISFORMULA")
                || (Set.of("SUBTOTAL", "AGGREGATE").contains(function) && top(token) < bottom(token))) {
            return Optional.empty();
        }
        String text = token.group(); // the matcher moves on
        return Optional.of(() -> rewrite(text, reference -> {
            if (function.equals("ROW")) {
                Extracts.Extract numbers = extracts.ofRowNumbers(layout(reference), top(reference), bottom(reference));
                Run rows = numbers.rows(whole(runs));
                return numbers.name() + "!$A$" + (rows.first() + 1) + ":$A$" + (rows.last() + 1);
            }
            int left = function.equals("OFFSET") ? 0 : Math.max(0, column(reference, "left"));
            int right = function.equals("OFFSET") ? LAST_COLUMN : lastColumn(reference);
            Extracts.Extract extract = extracts.of(
                    layout(reference), top(reference), bottom(reference), Math.min(left, right), Math.max(left, right));
            return extract.name() + "!" + cells(reference, extract.rows(whole(runs)));
        }));
    }

    private boolean hasValuesBetween(Matcher reference, List<Run> runs) {
        return layout(reference).hasValuesBetween(runs, column(reference, "left"), lastColumn(reference));
    }

    private static int lastColumn(Matcher reference) {
        int last = column(reference, reference.group("right") == null ? "left" : "right");
        return last < 0 ? LAST_COLUMN : last;
    }

    private static int column(Matcher reference, String side) {
        return CellReference.convertColStringToIndex(reference.group(side).replace("$", ""));
    }

    /** A formula or range outside the cells, such as the print area. */
    String outside(String formula) {
        return rewrite(formula, reference -> moved(reference, List.of()));
    }

    /** Ranges that cover all copies of their cells, and no others. */
    String allCopies(String ranges, String separator) {
        return rewrite(ranges, reference -> String.join(separator, ranges(reference, runs(reference, List.of()))));
    }

    private static String rewrite(String formula, Function<Matcher, String> change) {
        Matcher token = TOKEN.matcher(formula);
        return token.replaceAll(
                found -> Matcher.quoteReplacement(token.group("top") == null ? found.group() : change.apply(token)));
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

    private List<String> arguments(Matcher reference, String function, List<Run> rows, int free) {
        List<String> runs = ranges(reference, rows);
        int length = String.join(",", runs).length();
        // SUBTOTAL follows a reader's filter only on the visible sheet.
        boolean fits = function.equals("SUBTOTAL")
                ? runs.size() <= free && length < SheetFiller.MAX_FORMULA_LENGTH / 2
                : runs.size() <= Math.min(MAX_ARGUMENTS, free - MAX_ARGUMENTS);
        if (fits || runs.size() == 1) {
            return runs;
        }
        if (length > RangeCalls.MAX_LENGTH || !Set.of("SUM", "MIN", "MAX").contains(function)) {
            return extract(reference, function, rows)
                    .map(address -> List.of(address.get()))
                    .orElse(runs);
        }
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < runs.size(); i += MAX_ARGUMENTS) {
            parts.add(function + "(" + String.join(",", runs.subList(i, Math.min(runs.size(), i + MAX_ARGUMENTS)))
                    + ")");
        }
        return parts;
    }

    private static List<String> ranges(Matcher reference, List<Run> runs) {
        return runs.stream().map(run -> range(reference, run)).toList();
    }

    private static String range(Matcher reference, Run rows) {
        return Objects.toString(reference.group("sheet"), "") + cells(reference, rows);
    }

    private static String cells(Matcher reference, Run rows) {
        String left = reference.group("left");
        String start = left + (rows.first() + 1);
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
