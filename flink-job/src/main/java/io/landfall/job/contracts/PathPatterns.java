package io.landfall.job.contracts;

import io.landfall.contract.text.Glob;
import io.landfall.drafting.sample.FileKind;
import io.landfall.reading.date.FileDates;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes globs that take some files of a folder and their successors, but none of its other files. */
final class PathPatterns {
    /** What a contract can declare. */
    private static final int MAX_GLOBS = 100;

    private static final int MAX_LENGTH = 200;

    private PathPatterns() {}

    /** For paths below the folder. Files that need more globs than a contract can have are left out. */
    static List<String> of(Collection<String> own, Collection<String> foreign) {
        List<String> globs = new ArrayList<>();
        List<Glob> compiled = new ArrayList<>();
        for (String path : own) {
            if (globs.size() < MAX_GLOBS && compiled.stream().noneMatch(glob -> glob.matches(path))) {
                candidates(path)
                        .filter(text ->
                                text.length() <= MAX_LENGTH && text.chars().noneMatch(Character::isISOControl))
                        .filter(text -> Glob.of(text).matches(path) && !takesAny(List.of(text), foreign))
                        .findFirst()
                        .ifPresent(text -> {
                            globs.add(text);
                            compiled.add(Glob.of(text));
                        });
            }
        }
        return globs;
    }

    /** Globs for exactly these paths, as far as a contract can have them. */
    static List<String> exactly(Collection<String> paths) {
        return paths.stream()
                .map(PathPatterns::escaped)
                .filter(text -> text.length() <= MAX_LENGTH && text.chars().noneMatch(Character::isISOControl))
                .limit(MAX_GLOBS)
                .toList();
    }

    static boolean takesAny(List<String> globs, Collection<String> paths) {
        return globs.stream().map(Glob::of).anyMatch(glob -> paths.stream().anyMatch(glob::matches));
    }

    /** The most general first: its subfolder, its name without periods and numbers, the same with numbers, and its path. */
    private static Stream<String> candidates(String path) {
        String subfolder = path.substring(0, path.indexOf('/') + 1);
        String name = path.substring(path.lastIndexOf('/') + 1);
        String stem = FileKind.stem(name);
        String ending = escaped(name.substring(stem.length()));
        String undated = FileDates.withoutPeriods(stem);
        return Stream.of(
                        Stream.of(escaped(subfolder) + "**" + ending)
                                .filter(any -> !subfolder.isEmpty()
                                        && FileDates.withoutPeriods(subfolder).equals(subfolder)),
                        Stream.of("[\\s\\d]+", "\\s+")
                                .filter(any -> undated.matches("(?s).*\\p{L}{2}.*"))
                                .map(varying -> "{,**/}"
                                        + Stream.of(undated.split(varying, -1))
                                                .map(PathPatterns::escaped)
                                                .collect(Collectors.joining("*"))
                                        + ending),
                        Stream.of(escaped(path)))
                .flatMap(each -> each);
    }

    private static String escaped(String text) {
        return text.replaceAll("[*?\\[\\]{}\\\\]", "\\\\$0");
    }
}
