package io.landfall.drafting.sample;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.reading.row.CellKind;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An export that was split has its header only in the first part. The later parts get it if their names differ only in numbers, and
 * their fields have the same kinds of values. Each still asks when it lands.
 */
public final class LaterParts {
    private static final Pattern NUMBERING = Pattern.compile("(?<!\\p{L})(?:part|часть)(?!\\p{L})|[^\\p{L}/]");

    private LaterParts() {}

    /** Gives each text without a header that of its first part, if all files that may be this part have the same. */
    public static void name(List<FileSample> files) {
        for (FileSample part :
                files.stream().filter(file -> isText(file) && !hasHeader(file)).toList()) {
            String export = export(part);
            List<FileSample> firsts = files.stream()
                    .filter(file ->
                            isText(file) && file.hasOwnHeader() && export(file).equals(export))
                    .toList();
            if (firsts.stream().map(file -> file.found().names()).distinct().count() == 1
                    && continues(part, firsts.get(0))) {
                part.namedLike(firsts.get(0).found());
            }
        }
    }

    private static boolean isText(FileSample file) {
        return file.found().format() == FileFormat.CSV && file.tables().size() == 1;
    }

    private static boolean hasHeader(FileSample file) {
        return file.found().dialect().header().present();
    }

    private static String export(FileSample file) {
        return NUMBERING.matcher(file.series().toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /** Whether a file has no header, but the kinds of values of one that has. Fields with neither name nor values do not count. */
    public static boolean mayContinue(FileSample part, FileSample first) {
        return !hasHeader(part)
                && part.found().isGrid()
                && hasHeader(first)
                && (continues(part, first) || areAlike(usedKinds(part), usedKinds(first)));
    }

    private static List<CellKind> usedKinds(FileSample file) {
        return file.tables().get(0).columns().stream()
                .filter(column -> !column.header.isBlank() || ColumnTypes.kind(column) != CellKind.EMPTY)
                .map(ColumnTypes::kind)
                .toList();
    }

    private static boolean continues(FileSample part, FileSample first) {
        return areAlike(kinds(part), kinds(first));
    }

    private static boolean areAlike(List<CellKind> own, List<CellKind> known) {
        return own.size() == known.size()
                && own.stream().anyMatch(CellKind::isTyped)
                && IntStream.range(0, own.size())
                        .allMatch(field -> own.get(field) == known.get(field)
                                || own.get(field) == CellKind.EMPTY
                                || known.get(field) == CellKind.EMPTY);
    }

    private static List<CellKind> kinds(FileSample file) {
        return file.tables().get(0).columns().stream().map(ColumnTypes::kind).toList();
    }
}
