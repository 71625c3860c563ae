package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.dataset.CsvDialect.Trailer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses {@code landfall.csv}. */
final class CsvDialectParser {
    private static final Set<String> OF_HEADERS = Set.of("header", "skipLines", "unitsLine", "rename");
    private static final Set<String> OF_TEXT = Set.of("charset", "delimiter", "quote", "escape", "comment", "trailer");

    private final ContractDocument document;
    private final ContractProblems problems;
    private final JsonPointer place;
    private final FileFormat format;

    private CsvDialectParser(
            ContractDocument document, ContractProblems problems, JsonPointer place, FileFormat format) {
        this.document = document;
        this.problems = problems;
        this.place = place;
        this.format = format;
    }

    /** Parses the dialect at a pointer for a file format. Returns the default if the node is missing. */
    static CsvDialect read(ContractDocument document, ContractProblems problems, JsonPointer place, FileFormat format) {
        return new CsvDialectParser(document, problems, place, format).dialect();
    }

    private CsvDialect dialect() {
        checkKeys();
        CsvCharactersParser signs = new CsvCharactersParser(document, problems, place);
        if (format == FileFormat.CSV) {
            signs.checkAll();
        } else {
            signs.checkNumbers();
        }
        String charset = CharsetParser.read(document, problems, charsetPlace());
        char comment = signs.sign("comment");
        CsvDialect dialect = new CsvDialect(
                charset,
                signs.sign("delimiter"),
                signs.sign("quote"),
                signs.sign("escape"),
                comment,
                HeaderLayoutParser.read(document, problems, place),
                signs.sign("decimalSeparator"),
                signs.sign("thousandsSeparator"),
                texts("numberSymbols", charset),
                texts("nullWords", charset),
                trailer(charset, comment));
        checkIsWritten(place.appendProperty("thousandsSeparator"), charset);
        return dialect;
    }

    private JsonPointer charsetPlace() {
        JsonPointer own = place.appendProperty("charset");
        Optional<JsonPointer> encoding = SourceParser.encoding(document);
        if (format != FileFormat.CSV) {
            encoding.ifPresent(key -> problems.value(key, "must be UTF-8, unless the format is csv"));
        }
        return document.text(own).isPresent() ? own : encoding.orElse(own);
    }

    /** Reports keys that don't apply to this file format. */
    private void checkKeys() {
        for (Iterator<String> names = document.at(place).fieldNames(); names.hasNext(); ) {
            String name = names.next();
            JsonPointer key = place.appendProperty(name);
            if (OF_TEXT.contains(name) && format != FileFormat.CSV) {
                problems.key(key, "is supported for landfall.format: csv only; leave it out");
            } else if (OF_HEADERS.contains(name) && !hasHeader(format)) {
                problems.key(key, "is supported for landfall.format: csv and xlsx only; leave it out");
            }
        }
    }

    static boolean hasHeader(FileFormat format) {
        return format == FileFormat.CSV || format.hasSheets();
    }

    private List<String> texts(String key, String charset) {
        JsonPointer pointer = place.appendProperty(key);
        List<String> words = new ArrayList<>();
        for (int i = 0; i < document.at(pointer).size(); i++) {
            checkIsWritten(pointer.appendIndex(i), charset);
            document.text(pointer.appendIndex(i)).ifPresent(words::add);
        }
        return words;
    }

    private Optional<Trailer> trailer(String charset, char comment) {
        JsonPointer pointer = place.appendProperty("trailer");
        JsonPointer prefixPlace = pointer.appendProperty("prefix");
        Optional<String> prefix = document.text(prefixPlace);
        checkIsWritten(prefixPlace, charset);
        if (prefix.isPresent() && !prefix.get().isEmpty() && prefix.get().charAt(0) == comment) {
            problems.value(prefixPlace, "starts with the comment character; such a line would be a comment");
        }
        int rowsField = document.at(pointer.appendProperty("rowsField")).asInt(0);
        return prefix.map(text -> new Trailer(text, rowsField));
    }

    /** Reports strings that can't be encoded in this charset. */
    private void checkIsWritten(JsonPointer text, String charset) {
        document.text(text)
                .filter(each -> !CharsetParser.canHold(charset, each))
                .ifPresent(each -> problems.value(
                        text,
                        MessageExcerpt.quoted(each) + " can't be written in " + charset + ", the files' charset"));
    }
}
