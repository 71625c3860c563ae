package io.landfall.rows.inspection;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.csv.RecordScanner;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.Header;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts together what was found in the texts of a delimited file, and holds it to the contract. */
final class TextInspection {
    private final DatasetContract contract;
    private final CsvDialect dialect;
    private final String charset;
    private final List<Entry> entries = new ArrayList<>();
    private final List<RecordRange> ranges = new ArrayList<>();
    private Optional<List<String>> header = Optional.empty();

    /**
     * Starts with nothing.
     *
     * @param charset what the file is written in
     * @param textCharset the charset of the scanned bytes
     */
    TextInspection(DatasetContract contract, String charset, String textCharset) {
        this.contract = contract;
        this.charset = charset;
        this.dialect = contract.csv().in(textCharset);
    }

    int rangeCount() {
        return ranges.size();
    }

    long rowCount() {
        return ranges.stream().mapToLong(RecordRange::rows).sum();
    }

    /** Adds the next text. */
    TextInspection entry(int number, String name, boolean seekable, RecordScanner.Scanned scanned)
            throws UnreadableFileException {
        List<String> names = dialect.header().present()
                ? Header.names(scanned.header(), dialect)
                : Header.positional(scanned.first(), contract, dialect);
        if (header.isPresent() && !header.get().equals(names)) {
            throw new UnreadableFileException(
                    "entries-differ",
                    Message.of("zip.headers-differ")
                            .with("file", name)
                            .with("count", names.size())
                            .with("columns", first(names))
                            .with("firstCount", header.get().size())
                            .with("firstColumns", first(header.get())));
        }
        header = Optional.of(names);
        long rows = scanned.ranges().stream().mapToLong(RecordRange::rows).sum();
        if (dialect.trailer().isPresent()) {
            checkTrailer(dialect.trailer().get(), Header.fields(scanned.trailer(), dialect), rows);
        }
        entries.add(new Entry(number, name, seekable, scanned.start(), scanned.end()));
        ranges.addAll(scanned.ranges());
        return this;
    }

    private static String first(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(5, names.size()))) + (names.size() > 5 ? " …" : "");
    }

    static void checkTrailer(Trailer trailer, List<String> fields, long rows) throws UnreadableFileException {
        if (trailer.rowsField() == 0) {
            return;
        }
        String text = trailer.rowsField() <= fields.size() ? fields.get(trailer.rowsField() - 1) : "";
        if (!text.matches("\\d{1,18}")) {
            throw new UnreadableFileException(
                    "trailer",
                    Message.of("text.trailer-field")
                            .with("field", trailer.rowsField())
                            .with("value", text.substring(0, Math.min(40, text.length()))));
        }
        if (Long.parseLong(text) != rows) {
            throw new UnreadableFileException(
                    "trailer",
                    Message.of("text.trailer-rows").with("expected", text).with("rows", rows));
        }
    }

    Inspection finish() throws UnreadableFileException {
        List<String> names = header.orElse(List.of());

        return new Inspection(
                charset, names, entries, ranges, Header.check(names, contract), List.of(), Optional.empty(), Map.of());
    }
}
