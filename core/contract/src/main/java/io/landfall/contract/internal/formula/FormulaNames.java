package io.landfall.contract.internal.formula;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.NameSpellings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What formulas may call the columns of a dataset. */
public record FormulaNames(List<Named> columns) {
    private static final Pattern UNIT = Pattern.compile("\\s*(,[^,]{1,20}|\\([^()]{1,20}\\)|\\[[^\\[\\]]{1,20}])$");
    private static final Pattern SPACE = Pattern.compile("(?U)\\s+");

    public FormulaNames {
        columns = List.copyOf(columns);
    }

    /** A column; its unit may be empty. */
    public record Named(String name, String title, String header, String unit) {
        private Stream<String> whole() {
            return unit.isEmpty() ? Stream.of(title, header) : Stream.of(title, header, title + ", " + unit);
        }

        private Stream<String> bare() {
            return Stream.of(title, header).map(FormulaNames::withoutUnit);
        }
    }

    /** A name without the unit at its end, which follows a comma or is in brackets. */
    public static String withoutUnit(String name) {
        return UNIT.matcher(name).replaceFirst("");
    }

    /** The unit at the end of a name; empty if it has none. */
    public static String unitIn(String name) {
        return name.substring(withoutUnit(name).length())
                .strip()
                .replaceFirst("^,|^[(\\[](.*).$", "$1")
                .strip();
    }

    /** The columns that a name may mean. An exact spelling goes before one without the unit or in another case. */
    public List<String> find(String written) {
        String loose = loose(written);
        Stream<Predicate<Named>> ways = Stream.of(
                column -> column.title().equals(written),
                column -> column.whole().anyMatch(written::equals),
                column -> column.name().equals(written),
                column -> column.bare().anyMatch(written::equals),
                column -> column.whole().map(FormulaNames::loose).anyMatch(loose::equals),
                column -> column.name().equals(loose)
                        || column.bare().map(FormulaNames::loose).anyMatch(loose::equals));
        return ways.map(way -> columns.stream().filter(way).map(Named::name).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** The column that a name means, if there is exactly one. */
    public Optional<String> only(String written) {
        List<String> found = find(written);
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    /** The mistake of a name for which several columns were found. */
    public FormulaException ambiguous(String written, List<String> found) {
        return new FormulaException(Message.of("formula.ambiguous")
                .with("name", written)
                .with(
                        "names",
                        found.stream()
                                .limit(5)
                                .map(this::spelling)
                                .map(FormulaText::bracketed)
                                .toList()));
    }

    /** What to write between brackets for a column: its title, unless that is ambiguous. */
    public String spelling(String column) {
        return columns.stream()
                .filter(each -> each.name().equals(column))
                .flatMap(Named::whole)
                .filter(text -> find(text).equals(List.of(column)))
                .findFirst()
                .orElse(column);
    }

    /** All titles and headers, with and without units. */
    public List<String> spellings() {
        return columns.stream()
                .flatMap(column -> Stream.concat(column.bare(), column.whole()))
                .distinct()
                .toList();
    }

    /** Equal for names that differ only in spaces, in case, or by е for ё. */
    public static String loose(String text) {
        return SPACE.matcher(NameSpellings.composed(text))
                .replaceAll(" ")
                .strip()
                .toLowerCase(Locale.ROOT)
                .replace('ё', 'е');
    }
}
