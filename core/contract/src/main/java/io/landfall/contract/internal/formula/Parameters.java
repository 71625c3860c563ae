package io.landfall.contract.internal.formula;

import io.landfall.contract.internal.formula.Value.Text;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parameters of a file as formulas name them: {@code plan.mass} is also {@code mass}. */
public final class Parameters {
    /** A unit may follow. */
    private static final Pattern NUMBER = Pattern.compile(
            "([-+]?(?:\\d{1,3}(?:\\h\\d{3})+|\\d+)(?:[.,]\\d+)?(?:[eE][-+]?\\d{1,3})?)\\h*((?:[\\p{L}°%][\\p{L}°/²³·.]*(?:\\^?[23])?)?)");

    /** Names of parameters in which 2.10 is no quantity. */
    private static final Pattern CODE = Pattern.compile(
            "(?iu)№|(?<!\\p{L})(version|firmware|software|revision|serial|clause|верси|прошивк|ревизи|номер|пункт|методик"
                    + "|(ver|rev|fw|no|id|code|date|код|гост|дата)(?!\\p{L}))");

    private final Map<String, String> values;
    private final FormulaNames names;

    /** Of lists and mappings. */
    private final FormulaNames nested;

    /** Takes the values by their whole names. */
    public Parameters(Map<String, String> values) {
        this.values = new TreeMap<>(values);
        names = named(this.values.keySet().stream());
        nested = named(this.values.keySet().stream()
                .flatMap(key -> NestedValues.parents(key).stream())
                .distinct());
    }

    private static FormulaNames named(Stream<String> keys) {
        return new FormulaNames(keys.map(
                        key -> new FormulaNames.Named(key, key.substring(key.indexOf('.') + 1), key, ""))
                .toList());
    }

    /**
     * The value of a parameter.
     *
     * @param unit that behind its number, or else that in its name; empty if it has none
     * @param spelling its name with that unit
     */
    public record Value(String text, String unit, String spelling) {
        /** Whether a name in a formula states its unit. The case matters, as in mW and MW. */
        public boolean hasUnitOf(String written) {
            return plain(unit).equals(plain(FormulaNames.unitIn(written)));
        }

        private static String plain(String unit) {
            return Normalizer.normalize(unit, Normalizer.Form.NFKC).replaceAll("\\^|\\.$", "");
        }
    }

    /** The values by the shortest names that are neither ambiguous nor those of columns, with their units. */
    public Map<String, String> beside(FormulaNames columns) {
        Map<String, String> shown = new TreeMap<>();
        values.forEach((key, text) -> shown.put(value(key, columns).spelling(), text));
        return shown;
    }

    /** The shortest names of the lists and mappings that are in no other. */
    public List<String> lists(FormulaNames columns) {
        return values.keySet().stream()
                .flatMap(key -> NestedValues.parents(key).stream().limit(1))
                .distinct()
                .map(key -> columns.find(nested.spelling(key)).isEmpty() ? nested.spelling(key) : key)
                .toList();
    }

    public List<String> spellings() {
        return Stream.concat(names.spellings().stream(), nested.spellings().stream())
                .toList();
    }

    /** A name with a unit also finds a number that has another unit, or none. A list or mapping is one text. */
    public Optional<Value> find(String written, FormulaNames columns) {
        List<String> keys = names.find(written);
        if (keys.isEmpty()) {
            keys = names.find(FormulaNames.withoutUnit(written)).stream()
                    .filter(key -> matcher(value(key, columns).text()).matches())
                    .toList();
        }
        keys = keys.stream()
                .filter(key -> !values.getOrDefault(key, "").isBlank())
                .toList();
        if (keys.isEmpty()) {
            return whole(written);
        }
        if (keys.stream().map(values::get).distinct().count() > 1) {
            throw names.ambiguous(written, keys);
        }
        return Optional.of(value(keys.get(0), columns));
    }

    /**
     * The items that some names pass over, by the name of their list: {@code crew.0} and {@code crew.1.name} leave a third member. A
     * list that is also named as a whole has none.
     */
    public Map<String, List<String>> otherItems(List<String> written) {
        Set<String> named = written.stream()
                .flatMap(name -> Stream.concat(names.find(name).stream(), nested.find(name).stream()))
                .collect(Collectors.toSet());
        Set<String> touched = new TreeSet<>(named);
        named.forEach(key -> touched.addAll(NestedValues.parents(key)));
        Map<String, List<String>> others = new TreeMap<>();
        for (String list : touched) {
            boolean isWhole =
                    named.contains(list) || NestedValues.parents(list).stream().anyMatch(named::contains);
            List<String> items = isWhole ? List.of() : items(list, index -> !touched.contains(list + "." + index));
            if (!items.isEmpty()) {
                others.put(nested.spelling(list), items);
            }
        }
        return others;
    }

    private List<String> items(String list, IntPredicate isWanted) {
        return values.keySet().stream()
                .filter(key -> key.startsWith(list + "."))
                .map(key -> key.substring(list.length() + 1).split("\\.", 2)[0])
                .filter(index -> index.matches("\\d{1,6}"))
                .mapToInt(Integer::parseInt)
                .distinct()
                .sorted()
                .filter(isWanted)
                .mapToObj(index -> list + "." + index)
                .map(key -> values.containsKey(key) ? values.getOrDefault(key, "") : NestedValues.whole(key, values))
                .filter(text -> !text.isBlank())
                .toList();
    }

    private Optional<Value> whole(String written) {
        List<String> keys = nested.find(written);
        List<String> texts = keys.stream()
                .map(key -> NestedValues.whole(key, values))
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
        if (texts.size() > 1) {
            throw nested.ambiguous(written, keys);
        }
        return texts.stream().findFirst().map(text -> new Value(text, "", written));
    }

    private Value value(String key, FormulaNames columns) {
        String text = values.getOrDefault(key, "").strip();
        Matcher number = matcher(text);
        String named = FormulaNames.unitIn(key);
        String unit = number.matches() && !number.group(2).isEmpty() ? number.group(2) : named;
        String ending = unit.equals(named) ? "" : ", " + unit;
        String shortest = names.spelling(key) + ending;
        return new Value(text, unit, columns.find(shortest).isEmpty() ? shortest : key + ending);
    }

    /** Whether {@link #find} gives a value, or complains of several. */
    public boolean hasValue(String written, FormulaNames columns) {
        try {
            return find(written, columns).isPresent();
        } catch (FormulaException e) {
            return true;
        }
    }

    public boolean has(String written) {
        return !names.find(written).isEmpty() || !nested.find(written).isEmpty();
    }

    /** A value as it is written. In Russian, a number gets a decimal comma, unless its name is that of a version or code. */
    public static Text text(String name, String value) {
        boolean isQuantity = !CODE.matcher(name).find() && number(value).isPresent();
        return new Text(value, isQuantity ? value.replaceFirst("(?<=\\d)\\.", ",") : value);
    }

    private static Matcher matcher(String value) {
        return NUMBER.matcher(value.replace('−', '-'));
    }

    /** The number in a value, with a decimal point. {@code 1,200} has two meanings, and so it has none. */
    public static Optional<String> number(String value) {
        Matcher number = matcher(value);
        return number.matches() && !number.group(1).matches("[-+]?[1-9]\\d{0,2},\\d{3}")
                ? Optional.of(number.group(1).replaceAll("\\h", "").replace(',', '.'))
                : Optional.empty();
    }
}
