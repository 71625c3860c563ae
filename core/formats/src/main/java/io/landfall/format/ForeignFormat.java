package io.landfall.format;

import io.landfall.contract.message.Message;
import io.landfall.format.record.Format;
import io.landfall.format.source.UnreadableFileException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A kind of file that Landfall recognises but does not read.
 *
 * @param signature its first bytes, a character for each
 * @param advice what it is, and how to get a table from it
 */
record ForeignFormat(Pattern signature, String reason, Message advice) {
    private static final String NO_TABLE = "no-table";
    private static final String UNSUPPORTED = "unsupported";

    /** A text may begin with the letters of a signature, but has no such byte so early. MAT's first one is at 124. */
    private static final Pattern EARLY_CONTROL = Pattern.compile("(?s).{0,127}[\\x00-\\x08]");

    private static final List<ForeignFormat> BINARY = List.of(
            picture("\\x89PNG\\r\\n", "PNG"),
            picture("\\xFF\\xD8\\xFF", "JPEG"),
            picture("GIF8[79]a", "GIF"),
            picture("BM.{4}\\x00{4}.{5}\\x00{3}", "BMP"),
            picture("II\\*\\x00|MM\\x00\\*", "TIFF"),
            picture("RIFF.{4}WEBP", "WebP"),
            picture("\\x00{3}.ftyp(hei[cx]|mif1)", "HEIC"),
            picture("\\x00{3}.ftypavif", "AVIF"),
            data("\\x09(\\x00[\\x04\\x06]|[\\x02\\x04\\x08][\\x06\\x08\\x10])\\x00", Message.of("format.old-excel")),
            data("TDS[mh]", Message.of("format.tdms")),
            data("MDF {5}|UnFinMF ", Message.of("format.mdf")),
            data("ULog\\x01\\x125", Message.of("format.ulog")),
            data("MATLAB \\d\\.\\d MAT-file", Message.of("format.mat")),
            data("\\x89HDF\\r\\n\\x1A\\n", Message.of("format.hdf5")),
            data("(RIFF|RIFX|RF64).{4}WAVE", Message.of("format.wav")),
            data("[\\x0C\\x0E].{7}\\.FIT", Message.of("format.fit")));

    private static ForeignFormat picture(String signature, String kind) {
        return new ForeignFormat(
                Pattern.compile(signature, Pattern.DOTALL),
                NO_TABLE,
                Message.of("format.picture").with("kind", kind));
    }

    private static ForeignFormat data(String signature, Message advice) {
        return new ForeignFormat(Pattern.compile(signature, Pattern.DOTALL), UNSUPPORTED, advice);
    }

    /** The refusal of a content with these first bytes; empty if it is of no such kind. */
    static Optional<UnreadableFileException> refusal(String head) {
        String text = Format.printable(head).toLowerCase(Locale.ROOT);
        if (text.startsWith("%pdf")) {
            return Optional.of(new UnreadableFileException(NO_TABLE, Message.of("format.pdf")));
        }
        if (text.startsWith("{\\rtf")) {
            return Optional.of(new UnreadableFileException(
                    NO_TABLE, Message.of("draft.no-table").with("kind", Message.of("draft.rich-text"))));
        }
        return BINARY.stream()
                .filter(format -> format.signature.matcher(head).lookingAt()
                        && EARLY_CONTROL.matcher(head).lookingAt())
                .findFirst()
                .map(format -> new UnreadableFileException(format.reason, format.advice));
    }
}
