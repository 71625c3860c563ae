package io.landfall.contract.text;

import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** macOS often writes «й» and «é» in file names as two characters (NFD), other systems as one (NFC). Both are the same name. */
public final class NameSpellings {
    /** Enough for a file below three folders with such letters. */
    private static final int MAX_SPELLINGS = 16;

    private NameSpellings() {}

    /** The spelling in which names are compared. */
    public static String composed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    /** Whether two names differ at most in their spelling. */
    public static boolean same(String one, String other) {
        return composed(one).equals(composed(other));
    }

    /** A path as it is, and then its other spellings. Each folder and the file may come from another computer. */
    public static List<String> of(String path) {
        String decomposed = Normalizer.normalize(path, Normalizer.Form.NFD);
        Set<String> all = new LinkedHashSet<>(List.of(path, composed(path), decomposed));
        if (all.size() > 1) {
            List<String> tails = List.of("");
            String[] parts = decomposed.split("(?=/)", -1);
            for (int i = parts.length - 1; i >= 0; i--) {
                List<String> behind = tails;
                tails = Stream.of(composed(parts[i]), parts[i])
                        .distinct()
                        .flatMap(part -> behind.stream().map(part::concat))
                        .limit(MAX_SPELLINGS)
                        .toList();
            }
            all.addAll(tails);
        }
        return List.copyOf(all);
    }
}
