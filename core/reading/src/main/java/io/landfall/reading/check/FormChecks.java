package io.landfall.reading.check;

import static io.landfall.reading.check.FormArithmetic.differing;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.summary.FormFormula.Cell;
import io.landfall.contract.internal.summary.FormFormula.Over;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.Kind;
import io.landfall.contract.reading.Check.State;
import io.landfall.contract.reading.Table;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.sheet.Sheet;
import io.landfall.reading.check.FormArithmetic.Result;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** States what {@link FormArithmetic} finds in the forms of one file as two checks, which name the wrong cells. */
public final class FormChecks {
    /** The kinds of these checks. */
    public static final Set<Kind> KINDS = Set.of(Kind.FORM_ARITHMETIC, Kind.YEAR_TO_DATE);

    private static final int MAX_CELLS = 3;
    private static final int MAX_NAME_LENGTH = 60;
    private static final int MAX_DIGITS = 4;

    private final FormFormulas formulas;
    private final List<Table> tables;
    private final DatasetContract readWith;

    /** Takes the file's layout, and the contract whose columns that numbers. */
    public FormChecks(FormFormulas formulas, List<Table> tables, DatasetContract readWith) {
        this.formulas = formulas;
        this.tables = tables;
        this.readWith = readWith;
    }

    /** Whether the files of a contract get these checks. */
    public static boolean applyUnder(DatasetContract contract) {
        return FormFormulas.areIn(contract) && !contract.readsOnlyDeclared();
    }

    /** The checks of a file's forms, given those in its sender's other files. */
    public List<Check> of(List<FormCells> own, List<FormCells> others) {
        Map<Optional<YearMonth>, List<FormCells>> byMonth =
                Stream.concat(own.stream(), others.stream()).collect(Collectors.groupingBy(FormCells::month));
        List<Check> checks = new ArrayList<>();
        for (FormCells form : own) {
            List<Result> within = new FormArithmetic(formulas, form).withinForm();
            checks.add(judge(Kind.FORM_ARITHMETIC, form, within));
            checks.addAll(yearToDate(form, differing(within), byMonth));
        }
        return Check.combined(checks).stream()
                .filter(check -> check.state() != State.NOT_APPLICABLE)
                .toList();
    }

    private List<Check> yearToDate(
            FormCells form, List<Result> wrong, Map<Optional<YearMonth>, List<FormCells>> byMonth) {
        int step = formulas.rules().form().orElseThrow().months();
        List<Check> checks = new ArrayList<>();
        List<Result> results = new ArrayList<>();
        for (FormFormula formula : formulas.all().stream()
                .filter(each -> each.over() == Over.PERIODS)
                .toList()) {
            if (step == 0 || form.month().isEmpty()) {
                return List.of(new Check(Kind.YEAR_TO_DATE, State.NOT_CHECKED, Message.of("arithmetic.undated")));
            }
            YearMonth month = form.month().get();
            int needed = Math.floorMod(month.getMonthValue() - formula.firstMonth(), 12) / step;
            List<FormCells> earlier = LongStream.rangeClosed(1, needed)
                    .mapToObj(back -> byMonth.getOrDefault(Optional.of(month.minusMonths(back * step)), List.of()))
                    .takeWhile(forms -> forms.size() == 1)
                    .map(forms -> forms.get(0))
                    .toList();
            if (needed > 0 && earlier.isEmpty()) {
                checks.add(new Check(
                        Kind.YEAR_TO_DATE,
                        State.NOT_CHECKED,
                        Message.of("arithmetic.missing").with("month", month.minusMonths(step))));
            } else {
                results.addAll(
                        new FormArithmetic(formulas, form).yearToDate(formula, earlier, earlier.size() == needed));
            }
        }
        List<Result> differing = differing(results);
        boolean isExplained = !differing.isEmpty()
                && differing.stream()
                        .allMatch(result -> result.isCertain() && wrong.stream().anyMatch(result::reads));
        checks.add(
                isExplained
                        ? new Check(Kind.YEAR_TO_DATE, State.NOT_CHECKED, Message.of("arithmetic.wrong-input"))
                        : judge(Kind.YEAR_TO_DATE, form, results));
        return Collections.unmodifiableList(checks);
    }

    private Check judge(Kind kind, FormCells form, List<Result> results) {
        List<Result> differing = differing(results);
        if (differing.isEmpty()) {
            return new Check(kind, results.isEmpty() ? State.NOT_APPLICABLE : State.HOLDS);
        }
        List<Result> wrong = differing.stream()
                .filter(result -> result.isCertain() && !isCrossedOut(form, result.cell()))
                .toList();
        if (!wrong.isEmpty()) {
            return new Check(kind, State.FAILS, inWords(form, wrong));
        }
        return differing.stream().allMatch(Result::isCertain)
                ? new Check(kind, State.NOT_CHECKED, inWords(form, differing.get(0)))
                : new Check(kind, State.NOT_CHECKED, Message.of("arithmetic.incomplete"));
    }

    /** A form may cross out single cells, but not a whole line of totals. */
    private boolean isCrossedOut(FormCells form, Cell cell) {
        return form.at(cell).isEmpty()
                && formulas.columnsBeside(cell.column()).stream()
                        .anyMatch(column -> form.at(cell.line(), column).isPresent());
    }

    /** Cells that read a wrong one are only counted. So are the further lines of a year to date, which mostly have one cause. */
    private Message inWords(FormCells form, List<Result> wrong) {
        Set<String> columns = new HashSet<>();
        List<Result> causes = wrong.stream()
                .filter(result -> result.formula().over() == Over.PERIODS
                        ? columns.add(result.cell().column())
                        : wrong.stream().noneMatch(result::reads))
                .limit(MAX_CELLS)
                .toList();
        List<Message> words = new ArrayList<>();
        (causes.isEmpty() ? wrong.subList(0, 1) : causes).forEach(result -> words.add(inWords(form, result)));
        if (wrong.size() > words.size()) {
            words.add(Message.of("arithmetic.more").with("count", wrong.size() - words.size()));
        }
        return Message.all(words);
    }

    private Message inWords(FormCells form, Result result) {
        Message cell = cell(form, result);
        BigDecimal expected = shown(result.expected(), result.cell().column());
        if (result.written().isEmpty()) {
            return Message.of("arithmetic.blank").with("cell", cell).with("expected", expected);
        }
        BigDecimal written = shown(result.written().get(), result.cell().column());
        if (result.formula().over() == Over.PERIODS) {
            return Message.of("arithmetic.year")
                    .with("cell", cell)
                    .with("written", written)
                    .with("expected", expected);
        }
        return result.formula().isSum()
                ? Message.of("arithmetic.sum")
                        .with("cell", cell)
                        .with("written", written)
                        .with("expected", expected)
                : Message.of("arithmetic.formula")
                        .with("cell", cell)
                        .with("written", written)
                        .with("expected", expected);
    }

    private BigDecimal shown(BigDecimal figure, String column) {
        return figure.movePointRight(formulas.isFraction(column) ? 2 : 0)
                .setScale(MAX_DIGITS, RoundingMode.HALF_UP)
                .stripTrailingZeros();
    }

    private Message cell(FormCells form, Result result) {
        String line = UntrustedText.line(result.cell().line(), MAX_NAME_LENGTH);
        String column = UntrustedText.line(formulas.title(result.cell().column()), MAX_NAME_LENGTH);
        return Optional.ofNullable(form.lines().get(result.cell().line())).stream()
                .flatMap(known -> known.rows().stream())
                .flatMap(row -> address(row, result.cell().column()).stream())
                .findFirst()
                .map(address -> Message.of("arithmetic.cell")
                        .with("address", address)
                        .with("line", line)
                        .with("column", column))
                .orElseGet(
                        () -> Message.of("arithmetic.place").with("line", line).with("column", column));
    }

    /** Such as D7, or May!D7 among several sheets; empty unless each row is one line of the file, and its table has the column. */
    private Optional<String> address(long row, String column) {
        int index = readWith.columns().stream().map(Column::name).toList().indexOf(column);
        long rest = row - 1;
        for (Table table : tables) {
            if (index < 0
                    || table.syntax().transposedFrom() > 0
                    || table.fields().rowsPerRecord() > 1) {
                break;
            }
            List<Long> lines = table.lines().rows();
            int field = IntStream.of(table.fields().columnOfField())
                    .boxed()
                    .toList()
                    .indexOf(index);
            if (rest >= 0 && rest < lines.size() && field >= 0) {
                String sheet = namesSheets() ? table.syntax().sheet() : "";
                return Optional.of((sheet.isEmpty() ? "" : sheet + "!") + Sheet.letters(field) + lines.get((int) rest));
            }
            rest -= lines.size();
        }
        return Optional.empty();
    }

    private boolean namesSheets() {
        return tables.stream().map(table -> table.syntax().sheet()).distinct().count() > 1;
    }
}
