package io.landfall.contract.layout;

/** Finds by their names which data file a waiting companion or checksum file was taken with. */
public final class CompanionNames {
    private CompanionNames() {}

    /** A checksum file adds a suffix to its data file's name; a companion has another one, a compression's aside. */
    public static boolean belongTogether(String companion, String data) {
        String stem = stem(companion);
        return stem.equals(data) || stem.equals(stem(data.replaceFirst("(?i)\\.(gz|zst|bz2|zip)$", "")));
    }

    /** A path without its last suffix. */
    public static String stem(String name) {
        int dot = name.lastIndexOf('.');
        return dot <= name.lastIndexOf('/') ? name : name.substring(0, dot);
    }
}
