package io.landfall.bot.state.selection;

import io.landfall.contract.internal.total.Days;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Some rows of a dataset in an order, as the query of an address has them. The grid, its totals and all downloads use it. */
public record RowSelection(String dataset, Map<Key, String> choices, List<RowFilter> filters) {
    public static final String REJECTED = "rejected";
    public static final String UNDATED = "undated";

    /** Servers and proxies take 8 KB of headers. */
    public static final int MAX_ADDRESS_LENGTH = 6_000;

    private static final int MAX_FILTERS = 30;

    /** The parameters, apart from {@code where}. */
    public enum Key {
        FROM,
        TO,
        /** The column that dates the rows, if the contract names none. */
        TIME,
        /** An id or a name; empty for files without a sender. */
        SENDER,
        /** The id of a version, or the key of its generation. */
        VERSION,
        /** Only the rows that count in the total of this column; empty for the number of rows. */
        TOTAL,
        /** The currency, unit or line of that total. */
        UNIT,
        SHOW,
        /** Words to search for. */
        Q,
        /** A column, after a minus if the largest value comes first. */
        SORT;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        private boolean mayBeEmpty() {
            return this == SENDER || this == TOTAL || this == UNIT;
        }
    }

    public RowSelection {
        choices = Collections.unmodifiableMap(new TreeMap<>(choices));
        filters = filters.stream().distinct().toList();
    }

    public static RowSelection of(String dataset) {
        return new RowSelection(dataset, Map.of(), List.of());
    }

    /** Reads the parameters that it knows, or throws a {@link SelectionException}. */
    public static RowSelection parse(String dataset, Map<String, List<String>> query) {
        List<String> filters = query.getOrDefault("where", List.of());
        if (filters.size() > MAX_FILTERS) {
            throw new SelectionException("grid.wrong.many", Integer.toString(MAX_FILTERS));
        }
        Map<Key, String> choices = new EnumMap<>(Key.class);
        for (Key key : Key.values()) {
            for (String value : query.getOrDefault(key.word(), List.of())) {
                if ((key.mayBeEmpty() || !value.isBlank()) && choices.put(key, checked(key, value)) != null) {
                    throw new SelectionException("grid.wrong.twice", key.word());
                }
            }
        }
        RowSelection selection = new RowSelection(
                dataset, choices, filters.stream().map(RowFilter::parse).toList());
        Days days = selection.days();
        if (days.first().isAfter(days.last())) {
            throw new SelectionException("grid.wrong.days", days.first() + " – " + days.last());
        }
        return selection;
    }

    private static String checked(Key key, String value) {
        if (key == Key.SHOW && !List.of(REJECTED, UNDATED).contains(value)) {
            throw new SelectionException("grid.wrong.show", value);
        }
        return key == Key.FROM || key == Key.TO ? day(value).toString() : value;
    }

    /** Reads a day of the years 1 to 9999, or throws a {@link SelectionException}. */
    public static LocalDate day(String value) {
        try {
            return LocalDate.parse(value.matches("(?!0000)\\d{4}-.*") ? value : "");
        } catch (DateTimeParseException e) {
            throw new SelectionException("grid.wrong.day", value);
        }
    }

    public Optional<String> get(Key key) {
        return Optional.ofNullable(choices.get(key));
    }

    public boolean shows(String kind) {
        return kind.equals(choices.get(Key.SHOW));
    }

    public Days days() {
        return Days.of(get(Key.FROM).map(LocalDate::parse), get(Key.TO).map(LocalDate::parse));
    }

    public RowSelection with(Key key, String value) {
        return with(key, Optional.of(value));
    }

    /** Sets or removes a parameter. */
    public RowSelection with(Key key, Optional<String> value) {
        Map<Key, String> changed = new TreeMap<>(choices);
        value.ifPresentOrElse(given -> changed.put(key, given), () -> changed.remove(key));
        return new RowSelection(dataset, changed, filters);
    }

    public RowSelection without(Key... keys) {
        Map<Key, String> changed = new TreeMap<>(choices);
        Stream.of(keys).forEach(changed::remove);
        return new RowSelection(dataset, changed, filters);
    }

    public RowSelection without(RowFilter filter) {
        return new RowSelection(
                dataset,
                choices,
                filters.stream().filter(other -> !other.equals(filter)).toList());
    }

    /** Both days are included. */
    public RowSelection within(LocalDate first, LocalDate last) {
        return with(Key.FROM, first.toString()).with(Key.TO, last.toString());
    }

    public RowSelection where(RowFilter filter) {
        return new RowSelection(
                dataset,
                choices,
                Stream.concat(filters.stream(), Stream.of(filter)).toList());
    }

    /** The names and values that {@link #parse} reads. */
    public List<Map.Entry<String, String>> parameters() {
        return Stream.concat(
                        choices.entrySet().stream()
                                .map(choice -> Map.entry(choice.getKey().word(), choice.getValue())),
                        filters.stream().map(filter -> Map.entry("where", filter.written())))
                .toList();
    }

    public String address() {
        return address("");
    }

    /** The same with an end of the path, such as {@code .csv}, and further encoded parameters. */
    public String address(String suffix, String... further) {
        String query = Stream.concat(
                        parameters().stream()
                                .map(each -> each.getKey() + "="
                                        + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8)),
                        Stream.of(further))
                .collect(Collectors.joining("&"));
        return "/datasets/" + dataset + "/rows" + suffix + (query.isEmpty() ? "" : "?" + query);
    }
}
