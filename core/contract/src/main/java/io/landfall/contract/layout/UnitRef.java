package io.landfall.contract.layout;

import java.util.regex.Pattern;

/**
 * Names a unit of work: one or many files of a dataset that are landed, processed and sealed together.
 *
 * @param id the key of its file ({@code <fileId>-g<generation>}) if it has one; of many files {@code u} and 16 hex
 *     digits, made of their versions. Files of such a unit are all of generation 1.
 */
public record UnitRef(String dataset, String id) {
    private static final Pattern ONE = Pattern.compile("[0-9a-f]{16}-g[1-9]\\d{0,8}");
    private static final int FILE_ID_DIGITS = 16;

    /** Checks that the names are ours, so that they may stand in paths. */
    public UnitRef {
        FileRef.checkDataset(dataset);
        if (!isId(id)) {
            throw new IllegalArgumentException("unit id " + id + " must be a file's key, or u and 16 hex digits");
        }
    }

    /** The unit that a file makes alone. */
    public static UnitRef of(FileRef file) {
        return new UnitRef(file.dataset(), file.key());
    }

    public static boolean isId(String text) {
        return isOfMany(text) || ONE.matcher(text).matches();
    }

    /** Whether a text has the form of the id of a unit of many files. */
    public static boolean isOfMany(String text) {
        return text.startsWith("u") && FileRef.isId(text.substring(1));
    }

    /** Whether it was made for many files. */
    public boolean isOfMany() {
        return isOfMany(id);
    }

    /**
     * The file of a unit of one, without its name.
     *
     * @throws IllegalStateException if it was made for many
     */
    public FileRef file() {
        if (isOfMany()) {
            throw new IllegalStateException("unit " + id + " has many files");
        }
        int generation = Integer.parseInt(id.substring(FILE_ID_DIGITS + 2));
        return new FileRef(dataset, id.substring(0, FILE_ID_DIGITS), generation, "");
    }
}
