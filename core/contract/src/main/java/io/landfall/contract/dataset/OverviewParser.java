package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.Parser;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.summary.Summaries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses {@code landfall.overview}, and guesses what it leaves open. */
final class OverviewParser {

    private final ContractDocument document;
    private final ContractProblems problems;
    private final JsonPointer place;
    private final List<Column> columns;

    OverviewParser(ContractDocument document, ContractProblems problems, JsonPointer place, List<Column> columns) {
        this.document = document;
        this.problems = problems;
        this.place = place;
        this.columns = columns;
    }

    /** Unless it is declared, rows are dated by the column of the monthly workbooks, or else by that of the report. */
    OverviewColumns read(
            Optional<String> month,
            Optional<ReportBinding> report,
            boolean isSnapshots,
            JsonPointer form,
            JsonPointer figures) {
        List<Column> times =
                columns.stream().filter(column -> column.type().hasDate()).toList();
        Optional<String> time = declared(place.appendProperty("time"), times, "dates")
                .or(() -> month)
                .or(() -> report.flatMap(binding -> binding.column("time")).filter(names(times)::contains))
                .or(() -> names(times).stream().findFirst());
        List<String> last = list(place.appendProperty("last"), this::number);
        List<String> yearToDate = list(place.appendProperty("yearToDate"), this::number);
        Summaries summaries = new Summaries(
                list(place.appendProperty("first"), this::number),
                Stream.concat(last.stream(), yearToDate.stream()).toList(),
                yearToDate,
                list(place.appendProperty("averaged"), this::number),
                byNumber("means", weight -> number(weight).orElse("")),
                byNumber("per", units -> list(units, this::category)),
                form(form),
                figures(figures));
        summaries.form().ifPresent(declared -> checkFormulas(declared, form.appendProperty("formulas")));
        if (!summaries.last().isEmpty() && time.isEmpty() && !isSnapshots) {
            problems.key(
                    place.appendProperty(last.isEmpty() ? "yearToDate" : "last"),
                    "needs a column with dates, which says what is last");
        }
        if (!summaries.first().isEmpty() && time.isEmpty() && !isSnapshots) {
            problems.key(place.appendProperty("first"), "needs a column with dates, which says what is first");
        }
        if (!summaries.averaged().isEmpty() && summaries.form().isEmpty()) {
            problems.key(place.appendProperty("averaged"), "needs " + FixedForm.PROPERTY + ", which has the periods");
        }
        List<String> others = Stream.of(
                        summaries.first(),
                        summaries.last(),
                        summaries.averaged(),
                        List.copyOf(summaries.means().keySet()))
                .flatMap(List::stream)
                .toList();
        return new OverviewColumns(
                time,
                Stream.concat(number(place.appendProperty("total")).stream(), sums(others, isSnapshots))
                        .distinct()
                        .toList(),
                category(place.appendProperty("category")),
                summaries);
    }

    private Optional<FixedForm> form(JsonPointer at) {
        return document.at(at).isMissingNode()
                ? Optional.empty()
                : Optional.of(new FixedForm(
                        list(at.appendProperty("by"), this::category),
                        list(at.appendProperty("lines"), document::text),
                        list(at.appendProperty("first"), document::text),
                        list(at.appendProperty("last"), document::text),
                        list(at.appendProperty("unsummed"), document::text),
                        list(at.appendProperty("averaged"), document::text),
                        document.at(at).path("months").asInt(1),
                        list(at.appendProperty("formulas"), document::text),
                        headline(at.appendProperty("headline")),
                        assumed(at.appendProperty("assumed"))));
    }

    private FixedForm.Assumed assumed(JsonPointer at) {
        return new FixedForm.Assumed(
                list(at.appendProperty("lines"), document::text), list(at.appendProperty("columns"), this::number));
    }

    private FixedForm.Headline headline(JsonPointer at) {
        return new FixedForm.Headline(
                document.text(at.appendProperty("line")).orElse(""),
                number(at.appendProperty("column")).orElse(""));
    }

    private void checkFormulas(FixedForm form, JsonPointer list) {
        Map<String, String> lines = form.linesByKey();
        for (int at = 0; at < form.formulas().size(); at++) {
            try {
                FormFormula.parse(form.formulas().get(at), lines, names(OverviewColumns.numbers(columns)));
            } catch (FormulaException e) {
                problems.value(list.appendIndex(at), e.mistake().message().english());
            }
        }
    }

    private List<NamedFigure> figures(JsonPointer array) {
        List<NamedFigure> figures = new ArrayList<>();
        for (int i = 0; i < document.at(array).size(); i++) {
            JsonPointer item = array.appendIndex(i);
            String name = document.text(item.appendProperty("name")).orElse("").strip();
            if (figures.stream().map(NamedFigure::name).anyMatch(name::equalsIgnoreCase)) {
                problems.value(item.appendProperty("name"), "is the name of an earlier figure; choose another");
            }
            JsonPointer formula = item.appendProperty("formula");
            try {
                document.text(formula).ifPresent(Parser::parse);
            } catch (FormulaException e) {
                problems.value(
                        formula, "has a mistake at character " + (e.mistake().offset() + 1) + ": " + e.getMessage());
            }
            figures.add(new NamedFigure(name, document.text(formula).orElse("")));
        }
        return figures;
    }

    private Stream<String> sums(List<String> others, boolean isSnapshots) {
        JsonPointer sums = place.appendProperty("sums");
        List<String> declared = list(sums, this::number);
        others.stream()
                .filter(name -> declared.contains(name) || Collections.frequency(others, name) > 1)
                .distinct()
                .sorted()
                .forEach(name -> problems.key(
                        place,
                        "has " + MessageExcerpt.quoted(name)
                                + " more than once in sums, first, last, averaged, yearToDate and means; keep one"));
        return OverviewColumns.numbers(columns).stream()
                .filter(column -> !others.contains(column.name()))
                .filter(column -> document.at(sums).isArray()
                        ? declared.contains(column.name())
                        : SummedHeaders.isSummed(header(column))
                                || (isSnapshots && SummedHeaders.isStock(header(column))))
                .sorted(Comparator.comparingInt((Column column) -> SummedHeaders.rank(header(column)))
                        .thenComparingInt(column -> column.title().length()))
                .map(Column::name);
    }

    private <T> Map<String, T> byNumber(String key, Function<JsonPointer, T> value) {
        JsonPointer map = place.appendProperty(key);
        Map<String, T> values = new HashMap<>();
        document.at(map).fieldNames().forEachRemaining(name -> {
            check(map.appendProperty(name), name, OverviewColumns.numbers(columns), "numbers");
            values.put(name, value.apply(map.appendProperty(name)));
        });
        return values;
    }

    private List<String> list(JsonPointer array, Function<JsonPointer, Optional<String>> item) {
        return IntStream.range(0, document.at(array).size())
                .mapToObj(array::appendIndex)
                .map(item)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> number(JsonPointer at) {
        return declared(at, OverviewColumns.numbers(columns), "numbers");
    }

    private Optional<String> category(JsonPointer at) {
        return declared(at, OverviewColumns.categories(columns), "texts or integers");
    }

    private Optional<String> declared(JsonPointer at, List<Column> possible, String kind) {
        Optional<String> name = document.text(at);
        name.ifPresent(given -> check(at, given, possible, kind));
        return name;
    }

    private void check(JsonPointer at, String name, List<Column> possible, String kind) {
        List<String> names = names(possible);
        if (!names.contains(name)) {
            problems.value(
                    at, MessageExcerpt.quoted(name) + " is not a column with " + kind + NearestName.hint(name, names));
        }
    }

    private static List<String> names(List<Column> some) {
        return some.stream().map(Column::name).toList();
    }

    private static String header(Column column) {
        return column.title() + " " + column.source() + " " + column.unit().orElse("");
    }
}
