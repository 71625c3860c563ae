package io.landfall.report.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The instruction of a Word field, such as {@code SEQ Table \* ARABIC \s 1} (ECMA-376, part 1, 17.16).
 *
 * @param type its first word, in capitals
 * @param arguments the further words before the first switch
 */
record FieldCode(String type, List<String> arguments, List<Switch> switches) {
    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|\\\\\\S|[^\\s\"\\\\]+");

    /** A switch, such as {@code \s 1}; its value may be empty. */
    record Switch(char name, String value) {}

    static FieldCode of(CharSequence code) {
        List<String> words = new ArrayList<>();
        List<Switch> switches = new ArrayList<>();
        WORD.matcher(code).results().map(found -> found.group()).forEach(word -> {
            if (word.startsWith("\\")) {
                switches.add(new Switch(Character.toLowerCase(word.charAt(1)), ""));
            } else if (switches.isEmpty()) {
                words.add(word.replace("\"", ""));
            } else {
                switches.add(new Switch(switches.remove(switches.size() - 1).name(), word.replace("\"", "")));
            }
        });
        return new FieldCode(words.isEmpty() ? "" : words.remove(0).toUpperCase(Locale.ROOT), words, switches);
    }

    boolean has(char name) {
        return value(name).isPresent();
    }

    /** Whether it has no other switches than those with these letters. */
    boolean hasOnly(String names) {
        return switches.stream().allMatch(own -> names.indexOf(own.name()) >= 0);
    }

    Optional<String> value(char name) {
        return values(name).stream().findFirst();
    }

    Optional<Integer> number(char name) {
        return value(name).filter(value -> value.matches("\\d{1,6}")).map(Integer::valueOf);
    }

    /** The {@code \*} that changes the result's characters, and not only their look; empty if there is none. */
    String format() {
        return values('*').stream()
                .filter(value -> !value.matches("(?i)MERGEFORMAT|CHARFORMAT"))
                .findFirst()
                .orElse("");
    }

    private List<String> values(char name) {
        return switches.stream()
                .filter(own -> own.name() == name)
                .map(Switch::value)
                .toList();
    }
}
