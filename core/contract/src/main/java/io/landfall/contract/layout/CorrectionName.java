package io.landfall.contract.layout;

import java.util.Locale;

/** Names of the files with which people send corrected rows back, such as {@code climate-daily.rejects.xlsx}. */
public final class CorrectionName {
    private static final String REJECTS = ".rejects";

    private CorrectionName() {}

    /** The name of such a file. */
    public static String of(String dataset, String suffix) {
        return dataset + REJECTS + suffix;
    }

    /** Whether a path below the dataset's folder names such a file. Its name may say more before the last dot. */
    public static boolean matches(String dataset, String path) {
        String name = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        return name.startsWith(dataset + REJECTS) && (name.endsWith(".csv") || isWorkbook(name));
    }

    public static boolean isWorkbook(String path) {
        return path.toLowerCase(Locale.ROOT).endsWith(".xlsx");
    }
}
