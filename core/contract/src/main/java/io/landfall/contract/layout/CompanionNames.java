package io.landfall.contract.layout;

import io.landfall.contract.text.NameSpellings;
import java.util.List;
import java.util.Locale;

/** Finds by their names which data file a waiting companion or checksum file was taken with. */
public final class CompanionNames {
    private static final List<String> COMPRESSED = List.of(".gz", ".zst", ".bz2", ".zip");

    private CompanionNames() {}

    /** A checksum file adds a suffix to its data file's name; a companion has another one, a compression's aside. */
    public static boolean belongTogether(String companion, String data) {
        String stem = stem(companion);
        return NameSpellings.same(stem, data)
                || NameSpellings.same(stem, stem(data.replaceFirst("(?i)\\.(gz|zst|bz2|zip)$", "")));
    }

    /** A path without its last suffix. */
    public static String stem(String name) {
        int dot = name.lastIndexOf('.');
        return dot <= name.lastIndexOf('/') ? name : name.substring(0, dot);
    }

    /**
     * The part of the name that a data file shares with its companions: everything before the last dot, without a
     * compression suffix. {@code run.7.csv.gz} and {@code run.7.csv} give {@code run.7}.
     */
    public static String dataStem(String name) {
        String stem = name;
        String lower = name.toLowerCase(Locale.ROOT);
        for (String suffix : COMPRESSED) {
            if (lower.endsWith(suffix) && name.length() > suffix.length()) {
                stem = name.substring(0, name.length() - suffix.length());
                break;
            }
        }
        int dot = stem.lastIndexOf('.');
        return dot > 0 ? stem.substring(0, dot) : stem;
    }
}
