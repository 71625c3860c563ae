package io.landfall.rows.inspection;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.RecordScanner;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.TextCharset;
import io.landfall.reading.landed.Inspection;
import java.io.ByteArrayOutputStream;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the ranges of a plain delimited text while it is copied, if the text is large or its contract strict. Everything
 * else is left to a second look, at the copy.
 */
public final class ScanInPassing implements Witness {
    /** Longer texts get their layout from head and tail. */
    public static final long LARGE_BYTES = 64L << 20;

    private final DatasetContract contract;
    private final RecordScanner scanner;
    private final Optional<SampledText> large;
    private final ByteArrayOutputStream head = new ByteArrayOutputStream();
    private boolean plain;
    private boolean begun;
    private Optional<UnreadableFileException> problem = Optional.empty();

    public ScanInPassing(DatasetContract contract, long rangeBytes, long length, Map<String, String> answers) {
        this.contract = contract;
        boolean isStrict = contract.readsOnlyDeclared();
        boolean isText = contract.format() == FileFormat.CSV;
        this.large = isText && !isStrict && length > LARGE_BYTES
                ? Optional.of(new SampledText(contract, rangeBytes, length, answers))
                : Optional.empty();
        this.plain = isText && isStrict && isOfBytes(contract.csv());
        this.scanner = new RecordScanner(plain ? contract.csv() : CsvDialect.DEFAULT, rangeBytes);
    }

    private static boolean isOfBytes(CsvDialect dialect) {
        return !dialect.charset().equals(CsvDialect.FIND_CHARSET)
                && !dialect.charset().toUpperCase(Locale.ROOT).startsWith("UTF-16");
    }

    /** Whether the text says that it is UTF-8 although something else is declared. */
    private boolean isOtherwiseMarked(byte[] block, int length) {
        return TextCharset.hasMarkOfUtf8(block, length)
                && !contract.csv().charset().equalsIgnoreCase(CsvDialect.DEFAULT.charset());
    }

    @Override
    public void see(byte[] block, int length) {
        if (!begun) {
            begun = true;
            plain &= Container.kindOf(block, length) == Container.Kind.PLAIN
                    && !TextCharset.hasMarkOfUtf16(block, length)
                    && !isOtherwiseMarked(block, length);
        }
        head.write(block, 0, Math.min(length, Container.HEAD - head.size()));
        if (problem.isPresent()) {
            return;
        }
        try {
            if (large.isPresent()) {
                large.get().see(block, length);
            } else if (plain) {
                scanner.scan(block, 0, length);
            }
        } catch (UnreadableFileException e) {
            problem = Optional.of(e); // the copy goes on: what can't be read is kept as well
        }
    }

    /**
     * What was found, unless a second look is needed.
     *
     * @throws UnreadableFileException if the text can't be read
     */
    public Optional<Inspection> finish() throws UnreadableFileException {
        if (plain && Formats.seemsForeign(head.toByteArray())) {
            return Optional.empty(); // the second look decides whether the file is refused for its kind
        }
        if (problem.isPresent()) {
            throw problem.get();
        }
        if (!plain) {
            return large.isPresent() ? large.get().finish(new Container.Entry(0, ""), true) : Optional.empty();
        }
        return Optional.of(new TextInspection(
                        contract, contract.csv().charset(), contract.csv().charset())
                .entry(0, "", true, scanner.finish())
                .finish());
    }
}
