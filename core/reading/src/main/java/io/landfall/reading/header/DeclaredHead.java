package io.landfall.reading.header;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.HeaderQuestions;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.row.RowShape;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Finds the head of a text by its contract. What is declared is the first candidate, and wins every tie. */
public final class DeclaredHead {
    private final DatasetContract contract;
    private final CsvDialect csv;
    private final Decisions decisions;
    private final ColumnNames names;
    private final SortedHeader sorted;

    public DeclaredHead(DatasetContract contract, Decisions decisions) {
        this.contract = contract;
        this.csv = contract.csv();
        this.decisions = decisions;
        this.names = new ColumnNames(contract);
        this.sorted = new SortedHeader(contract, names);
    }

    /**
     * Finds it.
     *
     * @throws UnreadableFileException with a question, or if the text has no table of this contract
     */
    public TextHead find(TextSource.Bytes bytes) throws IOException {
        boolean isSure = !isOpen(Question.Kind.CHARSET);
        String charset = TextHead.charset(
                bytes,
                isSure ? csv.charset() : CsvDialect.FIND_CHARSET,
                isSure ? contract.columns().stream().map(Column::source).toList() : List.of(),
                decisions);
        TextSource declared = new TextSource(bytes, charset, Syntax.of(csv), csv);
        TextHead head = head(MarkedText.transposed(
                MarkedText.split(declared, decisions.marks()).orElse(declared), decisions.marks()));
        TextSource text = TextHead.repaired(head.text(), head.frame(), decisions.keepsDeclared());
        if (!text.equals(head.text())) {
            head = head(text);
        }
        Frame frame = decisions.keepsDeclared()
                ? head.frame()
                : UnnamedField.settle(head.frame(), contract.columns(), isOpen(Question.Kind.UNNAMED_FIELD), decisions);
        if (isOpen(Question.Kind.HEADER) && csv.header().present()) {
            frame = confirmed(frame, TextHead.rows(head.text().grid(1)));
        }
        boolean sameCharset = csv.charset().equals(CsvDialect.FIND_CHARSET)
                || Charset.forName(charset)
                        .name()
                        .startsWith(Charset.forName(csv.charset()).name());
        Syntax syntax = head.text().syntax().transposed(0);
        if (!sameCharset) {
            decisions.note(Message.of("reading.differs").with("found", charset).with("declared", csv.charset()));
        }
        // A contract declares tabs for any white space.
        if (!syntax.equals(declared.syntax())
                && !(syntax.signs().isEmpty() && csv.delimiter() == '\t')
                && contract.format() == FileFormat.CSV) {
            decisions.note(
                    syntax.delimiter() == csv.delimiter()
                            ? Message.of("reading.quotes")
                            : Message.of("reading.differs")
                                    .with("found", syntax.inWords())
                                    .with("declared", declared.syntax().inWords()));
        }
        return new TextHead(
                        head.text(),
                        frame,
                        head.firstLine(),
                        contract.format() == FileFormat.CSV
                                && (syntax.signs().isEmpty() || syntax.delimiter() == csv.delimiter()))
                .marked(decisions);
    }

    private TextHead head(TextSource text) throws IOException {
        Optional<TextHead> marked = MarkedText.head(text, decisions.marks())
                .flatMap(head -> fitted(head.frame()).map(frame -> new TextHead(head.text(), frame, 1, true)));
        if (marked.isPresent()) {
            return marked.get();
        }
        return csv.header().present() ? named(text) : unnamed(text);
    }

    /** A marked frame under this contract. Empty if it has no header, while the file has that of the contract or other fields. */
    public Optional<Frame> fitted(Frame marked) {
        if (!marked.header().isEmpty() || !csv.header().present()) {
            return Optional.of(names.withoutGroups(marked));
        }
        Row first = marked.below().get(0);
        boolean isHeader = 2 * names.count(first.cells()) > names.inFile().size()
                && marked.shape().fit(first).isWords();
        return isHeader || marked.names().size() != names.inFile().size()
                ? Optional.empty()
                : Optional.of(inOrder(marked));
    }

    private boolean isOpen(Question.Kind topic) {
        return contract.reading().open().contains(topic.topic(""))
                && (topic != Question.Kind.HEADER
                        || decisions.marks().stream()
                                .noneMatch(
                                        mark -> mark.mark() == Mark.Kind.HEADER || mark.mark() == Mark.Kind.NO_HEADER));
    }

    /** The frame itself, unless the draft left open whether there is a header, and the answer is no. */
    public Frame confirmed(Frame frame, List<Row> rows) throws UnreadableFileException {
        return isOpen(Question.Kind.HEADER)
                        && GuessedHeader.findUnsettled(rows, decisions).header().isEmpty()
                ? inOrder(Frame.of(rows, frame.titles().size(), frame.titles().size()))
                : frame;
    }

    public Frame inOrder(Frame frame) {
        return frame.withNames(names.inFile().stream()
                .sorted()
                .map(index -> HeaderKey.tidy(contract.columns().get(index).source()))
                .toList());
    }

    private TextHead named(TextSource declared) throws IOException {
        long line = csv.header().skipLines() + 1L;
        List<Row> rows = Delimiters.head(declared.grid(line));
        Optional<TextHead> best = Optional.empty();
        int most = 0;
        boolean hasPositions = contract.columns().stream().anyMatch(column -> column.position() > 0);
        if (!rows.isEmpty() && decisions.keepsDeclared()) {
            best = Optional.of(new TextHead(declared, Frame.of(rows, 0, 1), line, true));
            most = names.count(best.get().frame().names());
            if (2 * most > names.inFile().size() || hasPositions) {
                return best.get();
            }
            best = most > 0 ? best : Optional.empty();
        }
        Deque<Syntax> candidates = new ArrayDeque<>(List.of(declared.syntax()));
        for (boolean isFirst = true; !candidates.isEmpty(); isFirst = false) {
            TextSource text = declared.with(candidates.pop());
            List<Row> head = Delimiters.head(text.grid(1));
            int widest = head.stream().mapToInt(Row::size).max().orElse(0);
            Optional<Frame> frame = widest > most ? names.findHeader(head) : Optional.empty();
            int count = frame.map(found -> names.count(found.names())).orElse(0);
            boolean isQuoted = frame.filter(found -> found.names().stream().allMatch(name -> name.startsWith("'")))
                    .isPresent();
            if (count - (isQuoted ? 1 : 0) > most) {
                best = Optional.of(new TextHead(text, frame.orElseThrow(), 1, true));
                most = count - (isQuoted ? 1 : 0);
            }
            // Most files of a long series lack some column, and the search with other delimiters is slow.
            boolean isAllKnown =
                    most > 2 && most == best.orElseThrow().frame().names().size() && contract.grows();
            if (isAllKnown || most == names.inFile().size()) {
                break;
            }
            if (isFirst) {
                candidates.addAll(Delimiters.ranked(declared));
            }
        }
        if (best.isEmpty()
                && line > 1
                && !rows.isEmpty()
                && names.count(rows.get(0).cells()) > 0) {
            return new TextHead(declared, Frame.of(rows, 0, 1), line, true);
        }
        if (best.isPresent()) {
            return new TextHead(
                    best.get().text(),
                    sorted.withRowsAbove(best.get().frame()),
                    best.get().firstLine(),
                    true);
        }
        TextSource text = declared.with(Delimiters.ranked(declared).get(0));
        Frame guessed = GuessedHeader.assumed(TextHead.rows(text.grid(1)));
        Optional<Frame> named =
                guessed.header().isEmpty() ? sorted.namedFarBelow(guessed, text.grid(1)) : Optional.empty();
        return new TextHead(text, named.isPresent() ? named.get() : withoutNames(guessed), 1, true);
    }

    /** No line names a column. The fields may still be the contract's, in its order. */
    public Frame withoutNames(List<Row> rows) throws IOException {
        return withoutNames(GuessedHeader.assumed(rows));
    }

    private Frame withoutNames(Frame frame) throws IOException {
        if (!frame.header().isEmpty()
                && contract.columns().stream()
                        .allMatch(column ->
                                column.position() > 0 || !contract.reading().hasField(column))) {
            return frame;
        }
        if (!frame.header().isEmpty() || frame.names().size() != names.inFile().size()) {
            throw ColumnMatch.otherTable(
                    contract,
                    (frame.header().isEmpty() ? frame.below() : frame.header())
                            .get(0)
                            .texts());
        }
        decisions.decide(HeaderQuestions.noHeader(frame.scope(), inOrder(frame).names()));
        return inOrder(frame);
    }

    /** The contract declares no header. The table begins where it says, unless no row of it is there. */
    private TextHead unnamed(TextSource declared) throws IOException {
        long line = csv.header().skipLines() + 1L;
        List<Row> rows = Delimiters.head(declared.grid(line));
        int width = contract.columns().stream().mapToInt(Column::position).max().orElse(0);
        if (!rows.isEmpty()
                && rows.get(0).size() >= width
                && !isOpen(Question.Kind.HEADER)
                && (line == 1 || decisions.keepsDeclared())) {
            Frame frame = Frame.of(rows, 0, 0);
            if (beginsWithData(frame, contract)) {
                return new TextHead(declared, frame, line, true);
            }
        }
        TextSource text = Frame.usualSize(rows) == width || declared.syntax().transposedFrom() > 0
                ? declared
                : declared.with(Delimiters.ranked(declared).get(0));
        return new TextHead(text, guessed(TextHead.rows(text.grid(1))), 1, true);
    }

    /** The same for the rows of a sheet, of which the contract skips some. */
    public Frame withoutDeclaredHeader(List<Row> rows, int skipped, DatasetContract local) throws IOException {
        Frame frame = Frame.of(rows, 0, 0);
        return skipped == 0
                        && !isOpen(Question.Kind.HEADER)
                        && rows.get(0).filled() >= Math.min(2, frame.names().size())
                        && beginsWithData(frame, local)
                ? frame
                : guessed(rows);
    }

    private boolean beginsWithData(Frame frame, DatasetContract local) {
        RowShape.Fit fit = frame.shape()
                .declared(new ColumnNames(local).matchWithPositions(frame.names(), true), local.columns())
                .fit(frame.below().get(0));
        return fit.good() > 0 || fit.bad() == 0 || (fit.bad() == 1 && decisions.keepsDeclared());
    }

    private Frame guessed(List<Row> rows) throws IOException {
        Frame frame = GuessedHeader.find(rows, decisions);
        if (!frame.header().isEmpty()) {
            decisions.note(Message.of("reading.header")
                    .with("line", frame.firstLine())
                    .with("names", Decisions.listed(frame.names())));
        }
        return frame;
    }
}
