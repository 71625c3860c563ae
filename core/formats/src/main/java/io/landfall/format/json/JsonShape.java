package io.landfall.format.json;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Syntax.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the places in a JSON document that can be the rows of a table. Reads it once, with bounded memory. */
public final class JsonShape {
    private static final int MAX_DEPTH = 6;
    private static final int MAX_NAME_LENGTH = 200;
    private static final int MAX_NAMES = 5_000;
    private static final int MAX_CANDIDATES = 200;

    /** Elements of an array that has facts about the export beside the array of the rows. */
    private static final int MAX_WRAPPER = 4;

    /** Rows whose names are collected. */
    private static final int EXAMPLES = 100;

    /** Keys of lists that name columns, rather than rows. */
    private static final Set<String> NAME_LISTS =
            Set.of("columns", "cols", "fields", "header", "headers", "names", "meta", "schema");

    /** Keys that APIs give to their rows. */
    private static final Set<String> ROW_LISTS = Set.of("data", "rows", "items", "records", "results", "features");

    private final JsonParser parser;
    private final List<Candidate> candidates = new ArrayList<>();

    /** Lists of texts, and of the names of objects, by their paths. */
    private final Map<String, List<String>> lists = new LinkedHashMap<>();

    private JsonShape(JsonParser parser) {
        this.parser = parser;
    }

    /**
     * A possible table.
     *
     * @param names the top-level names in its first rows
     */
    public record Candidate(Syntax syntax, long rows, List<String> names) {}

    /** The possible tables, the largest first. None if the text is no single valid document, such as JSON lines. */
    public static List<Candidate> find(InputStream utf8) throws IOException {
        try (JsonParser parser = JsonRecordDecoder.factory().createParser(utf8)) {
            JsonShape shape = new JsonShape(parser);
            JsonToken first = parser.nextToken();
            if (first == JsonToken.START_OBJECT) {
                shape.object("", 1);
            } else if (first == JsonToken.START_ARRAY) {
                shape.array("");
            }
            return parser.nextToken() != null ? List.of() : shape.ranked();
        } catch (JacksonException e) {
            return List.of(); // the reader reports the place of the mistake
        }
    }

    private List<Candidate> ranked() {
        return candidates.stream()
                .map(this::named)
                .sorted(Comparator.comparing(
                                (Candidate each) -> isNameList(each.syntax().place()))
                        .thenComparing(each -> !ROW_LISTS.contains(each.syntax().place()))
                        .thenComparingLong(each -> -each.rows() * each.names().size()))
                .toList();
    }

    private static boolean isNameList(String path) {
        return NAME_LISTS.contains(path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
    }

    /** Arrays take their names from a list of their length, or else from the first of them if that has only texts. */
    private Candidate named(Candidate rows) {
        if (rows.syntax().kind() != Kind.ARRAYS) {
            return rows;
        }
        int width = rows.names().size();
        Optional<List<String>> listed = lists.entrySet().stream()
                .filter(list -> list.getValue().size() == width && areNames(list.getValue()))
                .min(Comparator.comparing(list -> !isNameList(list.getKey())))
                .map(Map.Entry::getValue);
        boolean headed = listed.isEmpty()
                && areNames(rows.names())
                && rows.names().stream().allMatch(name -> name.chars().anyMatch(Character::isLetter));
        List<String> names = headed
                ? rows.names()
                : listed.orElseGet(() -> IntStream.rangeClosed(1, width)
                        .mapToObj(field -> "column_" + field)
                        .toList());
        return new Candidate(
                Syntax.ofRecords(
                        headed ? Kind.HEADED_ARRAYS : Kind.ARRAYS, rows.syntax().place(), names),
                rows.rows(),
                names);
    }

    private static boolean areNames(List<String> texts) {
        return !texts.contains("") && Set.copyOf(texts).size() == texts.size();
    }

    /** Returns the names in the object. */
    private List<String> object(String path, int depth) throws IOException {
        List<String> names = new ArrayList<>();
        List<String> columns = new ArrayList<>();
        Set<String> inner = new LinkedHashSet<>();
        Set<Long> lengths = new HashSet<>();
        Set<Integer> orders = new HashSet<>();
        long members = 0;
        long objects = 0;
        long innerNames = 0;
        int before = candidates.size();
        for (; parser.nextToken() == JsonToken.FIELD_NAME; members++) {
            String name = parser.currentName();
            String below = path.isEmpty() ? name : path + "." + name;
            JsonToken value = parser.nextToken();
            keep(names, name);
            if (value == JsonToken.START_OBJECT && objects++ < EXAMPLES && depth < MAX_DEPTH) {
                List<String> its = object(below, depth + 1);
                innerNames += its.size();
                orders.add(its.hashCode());
                its.forEach(each -> keep(inner, each));
            } else if (value == JsonToken.START_ARRAY && columns.size() < MAX_NAMES) {
                lengths.add(array(below));
                columns.add(name);
            } else {
                parser.skipChildren();
            }
        }
        boolean areAlike =
                objects == 1 ? candidates.size() == before && depth == 1 : 2 * innerNames >= 3L * inner.size();
        if (objects == members
                && orders.size() == 1
                && inner.contains("0")
                && inner.stream().allMatch(key -> key.matches("\\d+"))) {
            add(
                    Syntax.ofRecords(Kind.KEYED_COLUMNS, path.isEmpty() ? "*" : path + ".*", List.of()),
                    inner.size(),
                    names);
        } else if (objects == members && !inner.isEmpty() && areAlike) {
            keyed(path, objects, inner);
        }
        long length = lengths.size() == 1 ? lengths.iterator().next() : 0;
        if (columns.size() > 1 && length > 0) {
            add(Syntax.ofRecords(path.isEmpty() ? "*" : path + ".*"), length, columns);
        }
        return names;
    }

    private void keyed(String path, long rows, Set<String> inner) {
        String key = "key";
        while (inner.contains(key)) {
            key = "_" + key;
        }
        add(Syntax.ofRecords(Kind.KEYED, path, List.of(key)), rows, inner);
    }

    /** Returns the length of an array of plain values, or else -1. */
    private long array(String path) throws IOException {
        Set<String> names = new LinkedHashSet<>();
        List<String> texts = new ArrayList<>();
        List<String> firstArray = new ArrayList<>();
        Set<String> innerNames = new LinkedHashSet<>();
        String innerPlace = "";
        long innerRows = 0;
        long length = 0;
        long objects = 0;
        long arrays = 0;
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            length++;
            if (token == JsonToken.START_OBJECT && objects++ < MAX_NAMES) {
                element(names, texts);
            } else if (token == JsonToken.START_ARRAY && arrays++ == 0) {
                innerPlace = (path.isEmpty() ? "" : path + ".") + (length - 1);
                innerRows = inner(innerNames, firstArray);
            } else {
                keep(texts, text());
            }
        }
        if (lists.size() < MAX_CANDIDATES && areNames(texts)) {
            lists.put(path, texts);
        }
        if (arrays == 1
                && innerRows > 0
                && length <= MAX_WRAPPER
                && 2 * names.stream().filter(innerNames::contains).count() <= names.size()) {
            add(Syntax.ofRecords(innerPlace), innerRows, innerNames);
        } else if (objects > 0 && objects >= arrays) {
            add(Syntax.ofRecords(path), objects, names);
        } else if (!firstArray.isEmpty()) {
            add(Syntax.ofRecords(Kind.ARRAYS, path, List.of()), arrays, firstArray);
        }
        return objects + arrays == 0 ? length : -1;
    }

    /** Passes an array in an array. Returns its length if it has only objects, or else 0. */
    private long inner(Set<String> names, List<String> texts) throws IOException {
        long objects = 0;
        boolean hasOthers = false;
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (parser.currentToken() == JsonToken.START_OBJECT) {
                objects++;
                element(names, new ArrayList<>());
            } else {
                hasOthers = true;
            }
            keep(texts, text());
        }
        return hasOthers ? 0 : objects;
    }

    private void element(Set<String> names, List<String> texts) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            keep(names, name);
            parser.nextToken();
            if (name.equals("name")) {
                keep(texts, text());
            } else {
                parser.skipChildren();
            }
        }
    }

    /** Passes the current value, and returns it if it can be a name. */
    private String text() throws IOException {
        parser.skipChildren();
        return parser.currentToken() == JsonToken.VALUE_STRING && parser.getTextLength() <= MAX_NAME_LENGTH
                ? parser.getText()
                : "";
    }

    private static void keep(Collection<String> names, String name) {
        if (names.size() < MAX_NAMES) {
            names.add(name);
        }
    }

    private void add(Syntax syntax, long rows, Collection<String> names) {
        candidates.add(new Candidate(syntax, rows, List.copyOf(names)));
        if (candidates.size() > MAX_CANDIDATES) {
            candidates.remove(Collections.min(candidates, Comparator.comparingLong(Candidate::rows)));
        }
    }
}
