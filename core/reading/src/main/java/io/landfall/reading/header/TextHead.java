package io.landfall.reading.header;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.csv.StrayQuotes;
import io.landfall.format.csv.TextGrid;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.TextCharset;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.mark.FieldNames;
import io.landfall.reading.mark.MarkedColumns;
import io.landfall.reading.mark.MarkedRows;
import io.landfall.reading.question.ValueQuestions;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.SpannedNames;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The charset, the syntax and the frame of a text.
 *
 * @param firstLine the lines before it were skipped as declared
 * @param asDeclared whether charset and delimiter are the declared ones
 * @param columns the fields that belong to the table
 */
public record TextHead(TextSource text, Frame frame, long firstLine, boolean asDeclared, MarkedColumns columns) {
    /** With all fields. */
    public TextHead(TextSource text, Frame frame, long firstLine, boolean asDeclared) {
        this(text, frame, firstLine, asDeclared, MarkedColumns.ALL);
    }

    /** The same without the fields and lines that marks leave out. */
    TextHead marked(Decisions decisions) {
        MarkedColumns range =
                MarkedColumns.find(FieldNames.of(frame), decisions).orElse(MarkedColumns.ALL);
        return new TextHead(text, MarkedRows.cleaned(range.of(frame), decisions.marks()), firstLine, asDeclared, range);
    }

    /** Finds them without a contract. */
    public static TextHead guess(TextSource.Bytes bytes, String charset, Decisions decisions) throws IOException {
        TextSource text = MarkedText.transposed(likeliest(bytes, charset, decisions), decisions.marks());
        Optional<TextHead> given = MarkedText.head(text, decisions.marks());
        text = given.isPresent()
                ? repaired(given.get().text(), given.get().frame(), false)
                : repaired(text, GuessedHeader.assumed(rows(text.grid(1))), false);
        return new TextHead(text, SpannedNames.addTo(frame(text, decisions)), 1, false).marked(decisions);
    }

    /** The text with its likeliest charset and delimiter. */
    public static TextSource likeliest(TextSource.Bytes bytes, String charset, Decisions decisions) throws IOException {
        TextSource plain = new TextSource(
                bytes,
                charset.equals(CsvDialect.FIND_CHARSET)
                        ? charset(bytes, charset, List.of(), decisions)
                        : marked(bytes, charset),
                Syntax.of(CsvDialect.DEFAULT),
                CsvDialect.DEFAULT);
        return MarkedText.likeliest(plain, decisions.marks());
    }

    /** The text with the grammar of quotes that suits a frame; see {@link StrayQuotes#repair}. */
    static TextSource repaired(TextSource text, Frame frame, boolean onlyHabits) throws IOException {
        int width = Frame.usualSize(frame.below().size() > 2 ? frame.below() : List.of(new Row(0, frame.names())));
        return StrayQuotes.repair(
                text, new StrayQuotes.Table(frame.firstLine(), frame.names().size(), width), onlyHabits);
    }

    private static Frame frame(TextSource text, Decisions decisions) throws IOException {
        Optional<TextHead> given = MarkedText.head(text, decisions.marks());
        return UnnamedField.settle(
                given.isPresent()
                        ? given.get().frame()
                        : AlignedColumns.underlined(GuessedHeader.findUnsettled(rows(text.grid(1)), decisions)),
                List.of(),
                true,
                decisions);
    }

    /** The first rows, of which there is at least one. */
    static List<Row> rows(Grid grid) throws IOException {
        List<Row> head = Delimiters.head(grid);
        if (head.stream().allMatch(row -> row.filled() == 0)) {
            throw head.stream()
                    .filter(Row::misquoted)
                    .findFirst()
                    .map(row -> new UnreadableFileException(
                            "unclosed-quote", Message.of("text.unclosed-quote").with("line", row.line())))
                    .orElseGet(() -> new UnreadableFileException("empty", Message.of("text.empty")));
        }
        if (Frame.usualSize(head) > TextGrid.MAX_FIELDS) {
            throw new UnreadableFileException(
                    "too-many-columns", Message.of("reading.many-columns").with("max", TextGrid.MAX_FIELDS));
        }
        return head;
    }

    /** The declared charset, unless a byte order mark shows another. */
    static String marked(TextSource.Bytes bytes, String declared) throws IOException {
        try (InputStream in = bytes.open()) {
            return TextCharset.find(declared, in, List.of());
        }
    }

    /** The charset of a text, by a question if several fit. */
    public static String charset(TextSource.Bytes bytes, String declared, List<String> words, Decisions decisions)
            throws IOException {
        Optional<String> given = MarkedText.charset(bytes, decisions.marks());
        if (given.isPresent()) {
            return given.get();
        }
        List<String> candidates;
        try (InputStream in = bytes.open()) {
            candidates = TextCharset.candidates(declared, in, words);
        }
        if (candidates.size() == 1) {
            return candidates.get(0);
        }
        if (decisions.keepsDeclared()) {
            return marked(bytes, declared); // rows with invalid bytes are rejected
        }
        byte[] example = example(bytes, candidates);
        Map<String, String> examples = new LinkedHashMap<>();
        candidates.forEach(name -> examples.put(name, new String(example, Charset.forName(name))));
        return decisions.decide(ValueQuestions.charset(examples));
    }

    /** The first word that the two likeliest charsets read differently. */
    private static byte[] example(TextSource.Bytes bytes, List<String> charsets) throws IOException {
        ByteArrayOutputStream word = new ByteArrayOutputStream();
        boolean isFound = false;
        try (InputStream in = new BufferedInputStream(bytes.open())) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                byte[] sign = {(byte) next};
                isFound |= next > 0x7F
                        && !new String(sign, Charset.forName(charsets.get(0)))
                                .equals(new String(sign, Charset.forName(charsets.get(1))));
                word.write(next);
                if (next < 'A' || word.size() > 40) {
                    if (isFound) {
                        return Arrays.copyOf(word.toByteArray(), word.size() - 1);
                    }
                    word.reset();
                }
            }
        }
        return word.toByteArray();
    }
}
