package io.landfall.reading.header;

import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.csv.Ruler;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Grid;
import io.landfall.reading.mark.MarkedHeader;
import io.landfall.reading.mark.MarkedRows;
import io.landfall.reading.mark.MarkedSide;
import io.landfall.reading.row.Frame;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The charset, the delimiter and the header that marks give a text. */
public final class MarkedText {
    private static final int HEAD_BYTES = 1 << 20;

    private MarkedText() {}

    /** The marked charset, unless the text shows that it is Unicode. */
    static Optional<String> charset(TextSource.Bytes bytes, List<Mark> marks) throws IOException {
        List<Mark> marked = Mark.Kind.CHARSET.among(marks);
        if (marked.isEmpty()) {
            return Optional.empty();
        }
        String head;
        try (InputStream in = bytes.open()) {
            head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
        }
        int invalid = head.indexOf('\uFFFD');
        boolean isUtf8 = (invalid < 0 || invalid == head.length() - 1)
                && head.chars().anyMatch(sign -> sign > 0x7F && sign != '\uFFFD');
        return Optional.of(TextHead.marked(
                bytes, isUtf8 ? "UTF-8" : Charset.forName(marked.get(0).value()).name()));
    }

    /** The text with the marked delimiter, if that splits one of its first lines. */
    static Optional<TextSource> split(TextSource text, List<Mark> marks) throws IOException {
        for (Mark mark : Mark.Kind.DELIMITER.among(marks)) {
            Optional<Syntax> syntax = switch (mark.value()) {
                case "spaces" -> Optional.of(Syntax.ofText(Syntax.Kind.SPACES, ""));
                case "aligned" ->
                    AlignedColumns.find(Delimiters.lines(text).stream()
                            .filter(line -> line.strip().contains("  ") || line.startsWith("--"))
                            .toList());
                case "ruled" -> Ruler.find(Delimiters.lines(text));
                default -> Optional.of(Delimiters.delimited(mark.value().charAt(0), Delimiters.lines(text)));
            };
            if (syntax.isPresent()
                    && Delimiters.head(text.with(syntax.get()).grid(1)).stream().anyMatch(row -> row.size() > 1)) {
                return syntax.map(text::with);
            }
        }
        return Optional.empty();
    }

    /** The text as the marks turn it, by its syntax or else by another. */
    static TextSource transposed(TextSource text, List<Mark> marks) throws IOException {
        if (Mark.Kind.TRANSPOSED.among(marks).isEmpty()) {
            return text;
        }
        for (Syntax syntax : Stream.concat(Stream.of(text.syntax()), Delimiters.ranked(text).stream())
                .toList()) {
            int top = MarkedSide.top(text.with(syntax).grid(1), marks);
            if (top > 0) {
                return text.with(syntax.transposed(top));
            }
        }
        return text;
    }

    /** The text with the marked delimiter, or else with the likeliest. */
    public static TextSource likeliest(TextSource text, List<Mark> marks) throws IOException {
        Optional<TextSource> marked = split(text, marks);
        return marked.isPresent()
                ? marked.get()
                : text.with(Delimiters.ranked(text).get(0));
    }

    /** The marked head, by the text's syntax or else by another. */
    static Optional<TextHead> head(TextSource text, List<Mark> marks) throws IOException {
        Set<Syntax> candidates = new LinkedHashSet<>(List.of(text.syntax()));
        if (!Mark.Kind.HEADER.among(marks).isEmpty() && text.syntax().transposedFrom() == 0) {
            candidates.addAll(Delimiters.ranked(text));
        }
        for (Syntax syntax : candidates) {
            Optional<Frame> frame = frame(text.with(syntax).grid(1), marks);
            if (frame.isPresent()) {
                return Optional.of(new TextHead(text.with(syntax), widened(frame.get(), marks), 1, true));
            }
        }
        return Optional.empty();
    }

    /** Marking the header that would be guessed keeps its rows of units. */
    private static Frame withUnits(Frame marked) throws IOException {
        Frame guessed = GuessedHeader.assumed(
                marked.rows().stream().skip(marked.titles().size()).toList());
        return guessed.header().equals(marked.header())
                ? marked.withUnits(guessed.units().size())
                : marked;
    }

    /** A header may name only the first fields. One name too few is a question. */
    private static Frame widened(Frame frame, List<Mark> marks) {
        int unnamed = Frame.usualSize(MarkedRows.cleaned(frame, marks).below())
                - frame.names().size();
        return unnamed < 2
                ? frame
                : frame.withNames(Stream.concat(frame.names().stream(), Collections.nCopies(unnamed, "").stream())
                        .toList());
    }

    /** The frame of a text or a sheet whose header is marked, or which is marked to have none. */
    public static Optional<Frame> frame(Grid grid, List<Mark> marks) throws IOException {
        Optional<Frame> named = MarkedHeader.find(grid, marks);
        if (named.isPresent()) {
            return Optional.of(withUnits(named.get()));
        }
        return Mark.Kind.NO_HEADER.among(marks).isEmpty()
                ? Optional.empty()
                : Optional.of(MarkedHeader.without(GuessedHeader.assumed(TextHead.rows(grid)), marks));
    }
}
