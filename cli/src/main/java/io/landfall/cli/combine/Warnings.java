package io.landfall.cli.combine;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The warnings about files that count. Each cause is listed once, behind all its files. A cause is a kind of message and its column. */
final class Warnings {
    /** The names of the values in which a message wraps the one that has the cause. */
    private static final List<String> WRAPPED = List.of("failure", "claim", "detail", "text", "messages", "question");

    /** These say where a cause was found, or join several. */
    private static final Set<String> FRAMES = Set.of("common.all", "sheet.on", "audit.on-sheet");

    /** Files with this cause differ only in the cell that is quoted. Other messages have amounts or lines, which must not be dropped. */
    private static final String WITH_EXAMPLE = "reading.kept-as-text";

    private final Map<String, List<Warning>> byFile = new TreeMap<>();

    /** {@code subject} is a column, or the whole text of a message without a code; it may be empty. */
    private record Cause(String code, String subject) {}

    private record Warning(Set<Cause> causes, String text) {}

    void add(String file, String text) {
        add(file, Message.text(text));
    }

    /** Adds what may explain the other warnings of a file. */
    void addFirst(String file, String text) {
        of(file).add(0, new Warning(Set.of(new Cause("", text)), text));
    }

    void add(String file, Message message) {
        List<Warning> own = of(file);
        boolean continues = message.code().equals("unusual.more") && !own.isEmpty();
        own.add(new Warning(
                continues ? own.get(own.size() - 1).causes() : causes(message).collect(Collectors.toSet()),
                message.english()));
    }

    /** The list to add to. An empty text only marks its file, and gives way to a reason. */
    private List<Warning> of(String file) {
        List<Warning> own = byFile.computeIfAbsent(file, any -> new ArrayList<>());
        own.removeIf(warning -> warning.text().isEmpty());
        return own;
    }

    private static Stream<Cause> causes(Object value) {
        if (value instanceof Collection<?> items) {
            return items.stream().flatMap(Warnings::causes);
        }
        if (!(value instanceof Message message)) {
            return Stream.of(new Cause("", value.toString()));
        }
        Map<String, Object> values = message.values();
        Stream<Cause> inner = WRAPPED.stream()
                .flatMap(name -> Stream.ofNullable(values.get(name)))
                .flatMap(Warnings::causes);
        Cause own = new Cause(message.code(), values.getOrDefault("column", "").toString());
        return FRAMES.contains(message.code()) ? inner : Stream.concat(Stream.of(own), inner);
    }

    boolean isEmpty() {
        return byFile.isEmpty();
    }

    boolean has(String file) {
        return byFile.containsKey(file);
    }

    /** All of one file; empty if it has none. */
    String about(String file) {
        return byFile.getOrDefault(file, List.of()).stream().map(Warning::text).collect(Collectors.joining("; "));
    }

    /** With all files and their details. */
    List<String> inFull() {
        return lines(Integer.MAX_VALUE);
    }

    /** With the first files of each cause. */
    List<String> inShort() {
        return lines(Summary.MAX_NAMES);
    }

    /** Causes that have the same files share a line. */
    private List<String> lines(int limit) {
        Map<Set<Cause>, Map<String, String>> byCause = new LinkedHashMap<>();
        byFile.forEach((file, own) ->
                own.forEach(warning -> byCause.computeIfAbsent(warning.causes(), any -> new TreeMap<>())
                        .merge(file, warning.text(), (first, more) -> first + "; " + more)));
        Map<List<String>, List<String>> byFiles = new LinkedHashMap<>();
        byCause.forEach(
                (causes, texts) -> byFiles.computeIfAbsent(List.copyOf(texts.keySet()), any -> new ArrayList<>())
                        .add(text(causes, texts, limit)));
        return byFiles.entrySet().stream()
                .map(each -> Phrases.first(each.getKey(), limit).english() + ": " + String.join("; ", each.getValue()))
                .toList();
    }

    private static String text(Set<Cause> causes, Map<String, String> texts, int limit) {
        Map<String, List<String>> files = new LinkedHashMap<>();
        texts.forEach((file, text) ->
                files.computeIfAbsent(text, any -> new ArrayList<>()).add(file));
        Map.Entry<String, String> first = texts.entrySet().iterator().next();
        if (files.size() == 1) {
            return first.getValue();
        }
        if (differOnlyInExamples(causes)) {
            return "for example in " + first.getKey() + ", " + first.getValue();
        }
        return files.entrySet().stream()
                        .limit(limit)
                        .map(each ->
                                "in " + Phrases.first(each.getValue(), limit).english() + ", " + each.getKey())
                        .collect(Collectors.joining("; "))
                + (files.size() > limit ? "; and " + (files.size() - limit) + " more, which --json lists" : "");
    }

    private static boolean differOnlyInExamples(Set<Cause> causes) {
        Set<String> codes = causes.stream().map(Cause::code).collect(Collectors.toSet());
        return codes.equals(Set.of("unusual.check", "check.nothing-left.fails", WITH_EXAMPLE));
    }
}
