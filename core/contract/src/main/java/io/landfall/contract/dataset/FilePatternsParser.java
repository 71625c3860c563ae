package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.text.Glob;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.PatternSyntaxException;

/** Parses {@code landfall.filePattern} and {@code landfall.exclude}. */
final class FilePatternsParser {

    private final List<String> include;
    private final List<String> exclude;

    private FilePatternsParser(
            ContractDocument document,
            ContractProblems problems,
            JsonPointer include,
            JsonPointer exclude,
            FileFormat format) {

        List<String> declared = globs(document, problems, include);
        this.include = document.at(include).isMissingNode() ? format.patterns() : declared;
        this.exclude = globs(document, problems, exclude);
    }

    /** Parses the globs at two pointers. If none is declared to be included, the usual file names of the format are. */
    static FilePatternsParser read(
            ContractDocument document,
            ContractProblems problems,
            JsonPointer include,
            JsonPointer exclude,
            FileFormat format) {
        return new FilePatternsParser(document, problems, include, exclude, format);
    }

    List<String> include() {
        return include;
    }

    List<String> exclude() {
        return exclude;
    }

    /**
     * Whether files with a companion's suffix would be taken as data files. Tested with simple names and with names
     * derived from the globs.
     */
    boolean takesCompanions(String suffix) {
        List<String> stems = new ArrayList<>(List.of("a", "a/a"));
        for (String glob : include) {
            String name = glob.replace("**/", "a/").replaceAll("\\*+|\\?", "a").replaceAll("[\\[\\]{}\\\\]", "");
            int dot = name.lastIndexOf('.');
            stems.add(dot < 0 ? name : name.substring(0, dot));
        }
        return stems.stream()
                .map(stem -> stem + suffix)
                .anyMatch(name -> matchesAny(include, name) && !matchesAny(exclude, name));
    }

    private static boolean matchesAny(List<String> globs, String name) {
        return globs.stream().anyMatch(glob -> {
            try {
                return Glob.of(glob).matches(name);
            } catch (PatternSyntaxException wrong) {
                return false; // reported where the glob was read
            }
        });
    }

    /** Parses one glob or a list of them. */
    static List<String> globs(ContractDocument document, ContractProblems problems, JsonPointer place) {
        if (document.at(place).isTextual()) {
            return List.of(glob(document, problems, place));
        }
        List<String> globs = new ArrayList<>();
        for (int i = 0; i < document.at(place).size(); i++) {
            JsonPointer each = place.appendIndex(i);
            String glob = glob(document, problems, each);
            if (globs.contains(glob)) {
                problems.value(each, MessageExcerpt.quoted(glob) + " stands in the list twice");
            }
            globs.add(glob);
        }
        return Collections.unmodifiableList(globs);
    }

    private static String glob(ContractDocument document, ContractProblems problems, JsonPointer place) {
        String glob = document.text(place).orElse("");
        try {
            Glob.of(glob);
        } catch (PatternSyntaxException e) {
            problems.value(
                    place,
                    MessageExcerpt.quoted(glob) + " is not a glob: " + e.getDescription()
                            + "; such as *.csv or **/run-*.csv");
        }
        if (glob.startsWith("/") || List.of(glob.split("/", -1)).contains("..")) {
            problems.value(
                    place, MessageExcerpt.quoted(glob) + " must match paths below the dataset's folder, such as *.csv");
        }
        return glob;
    }
}
