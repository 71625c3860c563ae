package io.landfall.drafting.view;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.reading.LeftOut;
import io.landfall.reading.mark.BodyLine;
import io.landfall.reading.mark.FieldNames;
import io.landfall.reading.mark.MarkedRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The lines in the range of a table from which a pattern is learnt: the first ones, and those near the chosen ones. */
record ShownLines(FieldNames names, List<BodyLine> lines) {
    /** Makes the rows of units, or the titles of a table without a header, part of the body. */
    static final Mark FROM_START = Mark.ofValue(Mark.Kind.ROWS_AFTER, "", "");

    private static final int MAX_LINES = 5_000;
    private static final int NEAR = 200;

    static ShownLines of(Page page, Optional<DatasetContract> contract, List<Mark> marks, List<Long> chosen)
            throws IOException {
        return of(page, contract, marks, line -> chosen.stream().anyMatch(number -> Math.abs(number - line) < NEAR));
    }

    /** The first lines, and the later ones whose numbers pass a test. */
    static ShownLines of(Page page, Optional<DatasetContract> contract, List<Mark> marks, LongPredicate isNeeded)
            throws IOException {
        List<Mark> ofTable = Stream.concat(
                        marks.stream().filter(mark -> !mark.mark().isOfLines()), Stream.of(FROM_START))
                .toList();
        Page.Opened opened = page.open(contract, ofTable);
        Map<Long, LeftOut.Kind> outside =
                MarkedRows.of(opened.body(), opened.frame(), ofTable).leftOut();
        List<BodyLine> lines = new ArrayList<>();
        BodyLine.read(opened.body(), line -> {
            if (!outside.containsKey(line.number()) && (lines.size() < MAX_LINES || isNeeded.test(line.number()))) {
                lines.add(line);
            }
        });
        return new ShownLines(FieldNames.of(opened.frame()), lines);
    }

    /** The indexes at which the header is repeated. */
    BitSet headers() {
        return where(line -> names.frame().header().stream()
                .limit(1)
                .anyMatch(header -> header.texts().equals(line.row().texts())));
    }

    /** The indexes of some lines. A line of the title stands for the one as far above the next header. */
    BitSet chosen(List<Long> numbers) {
        BitSet chosen = where(line -> numbers.contains(line.number()));
        List<BodyLine> titles = BodyLine.of(names.frame().titles());
        int shift = headers().nextSetBit(0) - titles.size();
        IntStream.range(Math.max(0, -shift), titles.size())
                .filter(at -> numbers.contains(titles.get(at).number())
                        && titles.get(at).row().filled()
                                == lines.get(at + shift).row().filled())
                .forEach(at -> chosen.set(at + shift));
        return chosen;
    }

    /** The indexes of the lines that fit a pattern. */
    BitSet matching(LinePattern like) {
        return where(BodyLine.test(like, names));
    }

    BitSet where(Predicate<BodyLine> test) {
        return IntStream.range(0, lines.size())
                .filter(at -> test.test(lines.get(at)))
                .collect(BitSet::new, BitSet::set, BitSet::or);
    }
}
