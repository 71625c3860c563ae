package io.landfall.reading.form;

import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.format.value.Vocabulary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the new lines of a form that may be missing ones under other names. The label decides before the code, since a sender who
 * inserts a line may number the following ones anew. The place decides last, and is only a guess.
 */
final class LinePairs {
    private static final Pattern CODE = Pattern.compile("\\d[\\d.]*");

    private final List<String> added;
    private final List<String> missing;
    private final Map<String, String> oldByNew = new LinkedHashMap<>();
    private final boolean areCertain;
    private boolean hasOtherUnit;

    /** Takes the new and the missing lines, and all lines of the file and of the form in their order. */
    LinePairs(List<String> added, List<String> missing, List<String> inFile, List<String> inForm) {
        this.added = new ArrayList<>(added);
        this.missing = new ArrayList<>(missing);
        pair(line -> parts(line, false), line -> parts(line, false));
        pair(line -> parts(line, true), line -> parts(line, true));
        int certain = oldByNew.size();
        List<String> common = inForm.stream().filter(inFile::contains).toList();
        pair(line -> place(line, inFile, common), line -> place(line, inForm, common));
        pair(line -> "the only one", line -> "the only one");
        this.areCertain = certain > 0 && certain == oldByNew.size();
    }

    static boolean isCode(String text) {
        return CODE.matcher(text).matches();
    }

    /** How many of the new lines differ from a missing one only by their code. */
    static long renumbered(List<String> added, List<String> missing) {
        Set<String> labels = missing.stream().map(line -> parts(line, false)).collect(Collectors.toSet());
        return added.stream()
                .map(line -> parts(line, false))
                .filter(label -> !label.isEmpty() && labels.contains(label))
                .distinct()
                .count();
    }

    /** Pairs lines that share a sign with each other alone. An empty sign is none. */
    private void pair(Function<String, String> ofAdded, Function<String, String> ofMissing) {
        Map<String, List<String>> olds = missing.stream().collect(Collectors.groupingBy(ofMissing));
        Map<String, List<String>> news =
                added.stream().collect(Collectors.groupingBy(ofAdded, LinkedHashMap::new, Collectors.toList()));
        news.forEach((sign, lines) -> {
            List<String> old = olds.getOrDefault(sign, List.of());
            if (!sign.isEmpty() && lines.size() == 1 && old.size() == 1) {
                added.remove(lines.get(0));
                missing.remove(old.get(0));
                if (units(lines.get(0)).equals(units(old.get(0)))) {
                    oldByNew.put(lines.get(0), old.get(0));
                } else {
                    hasOtherUnit = true;
                }
            }
        });
    }

    /** The key of the codes in a name, or of all else. */
    private static String parts(String line, boolean areCodes) {
        return FixedForm.key(Stream.of(line.split(Measure.UNIT_SEPARATOR))
                .filter(part -> isCode(part) == areCodes)
                .collect(Collectors.joining(" ")));
    }

    /** The nearest line above that both have, and the distance from it. */
    private static String place(String line, List<String> all, List<String> common) {
        int own = all.indexOf(line);
        int above = own - 1;
        while (above >= 0 && !common.contains(all.get(above))) {
            above--;
        }
        return (above < 0 ? "" : all.get(above)) + "+" + (own - above);
    }

    /** The scales and measures behind the label. */
    private static Set<String> units(String line) {
        return Stream.of(line.replaceFirst("^[^,(]*", "").split("[^\\p{L}\\p{Sc}%]+"))
                .filter(word -> !word.isEmpty())
                .map(word -> Vocabulary.scale(word) + Vocabulary.measure(word))
                .filter(unit -> !unit.isEmpty())
                .collect(Collectors.toSet());
    }

    /** The missing line that each new one may be. */
    Map<String, String> oldByNew() {
        return oldByNew;
    }

    /** Whether there are pairs, and each has the same label or code. */
    boolean areCertain() {
        return areCertain;
    }

    /** Whether a line seems to have got another unit. It is in no pair, since its figures can't be added to the old ones. */
    boolean hasOtherUnit() {
        return hasOtherUnit;
    }
}
