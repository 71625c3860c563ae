package io.landfall.drafting.view;

import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.LinePattern.Trait;
import io.landfall.format.record.Row;
import io.landfall.reading.mark.BodyLine;
import io.landfall.reading.mark.Wording;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.row.RowShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The patterns that one line fits. */
final class Candidates {
    private static final int MAX_LABELS = 6;
    private static final int MAX_PARTS = 5;
    private static final int MAX_EMPTY = 4;

    private final ShownLines shown;
    private final BodyLine line;
    private final Row row;
    private final RowShape shape;

    Candidates(ShownLines shown, BodyLine line) {
        this.shown = shown;
        this.line = line;
        this.row = line.row();
        this.shape = shown.names().frame().shape();
    }

    /** Its type and its empty cells, as far as other lines differ in them; {@link LinePattern#ANY} if none does. */
    LinePattern look() {
        List<Trait> traits = new ArrayList<>();
        if (varies(other -> other.has(Trait.BOLD))) {
            traits.add(line.has(Trait.BOLD) ? Trait.BOLD : Trait.NOT_BOLD);
        }
        if (varies(other -> other.has(Trait.NUMBERS))) {
            traits.add(line.has(Trait.NUMBERS) ? Trait.NUMBERS : Trait.NO_NUMBERS);
        }
        List<String> empty = IntStream.range(0, shape.width())
                .filter(field -> row.isBlank(field)
                        && (field < line.first()
                                || shape.kinds().get(field) != CellKind.NUMBER
                                || isAlwaysFilled(field))
                        && isOftenFilled(field))
                .limit(MAX_EMPTY)
                .mapToObj(shown.names()::name)
                .toList();
        if (line.isParent() && empty.isEmpty() && !line.has(Trait.BOLD)) {
            traits.add(Trait.PARENT);
        }
        Optional<Integer> outline = Optional.of(row.marks().outline())
                .filter(any -> varies(other -> other.row().marks().outline()));
        return new LinePattern(
                varies(BodyLine::first) && line.first() < shape.width()
                        ? shown.names().name(line.first())
                        : "",
                "",
                "",
                "",
                empty,
                outline,
                Optional.of(line.indent())
                        .filter(any -> varies(BodyLine::indent) && (outline.isEmpty() || needsIndent())),
                traits);
    }

    /** False if the outline alone shows that it is a parent. Its indent may then be a matter of typing. */
    private boolean needsIndent() {
        List<BodyLine> lines = shown.lines();
        int at = lines.indexOf(line);
        return !line.isParent()
                || at + 1 == lines.size()
                || lines.get(at + 1).row().marks().outline() == row.marks().outline();
    }

    /** Its look at any depth and in any type. */
    LinePattern roughLook() {
        LinePattern look = look();
        boolean isIndented = line.has(Trait.INDENTED)
                && 2 * shown.where(other -> other.has(Trait.INDENTED)).cardinality()
                        < shown.lines().size();
        if (!isIndented && !look.traits().contains(Trait.NO_NUMBERS)) {
            return look;
        }
        return new LinePattern(
                look.in(),
                "",
                "",
                "",
                look.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(look.traits().contains(Trait.NO_NUMBERS) ? Trait.NO_NUMBERS : Trait.INDENTED));
    }

    private boolean varies(Function<BodyLine, Object> feature) {
        Object own = feature.apply(line);
        return shown.lines().stream().anyMatch(other -> !feature.apply(other).equals(own));
    }

    private boolean isOftenFilled(int field) {
        return field < line.first()
                ? varies(other -> other.row().isBlank(field))
                : 3 * shown.where(other -> !other.row().isBlank(field)).cardinality()
                        >= shown.lines().size();
    }

    /** Such as a price, which no total has. An amount may be missing in any line. */
    private boolean isAlwaysFilled(int field) {
        return line.has(Trait.NUMBERS)
                && shape.identifying().stream().noneMatch(row::isBlank)
                && shown.lines().stream()
                        .noneMatch(other ->
                                other.row().isBlank(field) && other.row().filled() > row.filled());
    }

    /** The fields that may have its label: the chosen one, then those with words, then the first. */
    List<Integer> labels(List<Integer> chosen) {
        return Stream.of(
                        chosen.stream()
                                .filter(field ->
                                        field >= 0 && !row.isBlank(field) && CellKind.of(row, field) == CellKind.TEXT),
                        IntStream.range(0, shape.width())
                                .filter(field -> CellKind.of(row, field) == CellKind.TEXT)
                                .boxed(),
                        Stream.of(line.first()))
                .flatMap(fields -> fields)
                .distinct()
                .limit(MAX_LABELS)
                .toList();
    }

    /** With the whole text of a cell, in general and as it is. */
    List<LinePattern> whole(LinePattern look, int field) {
        return Stream.of(Wording.general(row.text(field)), HeaderKey.tidy(row.text(field)))
                .distinct()
                .map(text -> look.labelled(column(look, field), text, "", ""))
                .toList();
    }

    /** With the first words of a cell, then with the last ones; the shortest first. */
    List<LinePattern> parts(LinePattern look, int field) {
        Wording text = Wording.of(Wording.general(row.text(field)));
        List<Integer> counts = IntStream.range(
                        1, Math.min(MAX_PARTS + 1, text.parts().size()))
                .boxed()
                .toList();
        return Stream.concat(
                        counts.stream().map(count -> look.labelled(column(look, field), "", text.start(count), "")),
                        counts.stream().map(count -> look.labelled(column(look, field), "", "", text.end(count))))
                .toList();
    }

    private String column(LinePattern look, int field) {
        return field == line.first() ? look.in() : shown.names().name(field);
    }

    /** Those for the line next to a range, the most lasting first. */
    List<LinePattern> ofBoundary() {
        LinePattern look = look();
        boolean isLikeARow = line.has(Trait.NUMBERS) && look.empty().isEmpty();
        LinePattern plain = line.has(Trait.NUMBERS) ? look : LinePattern.ANY.with(Trait.NO_NUMBERS);
        List<LinePattern> all = new ArrayList<>();
        if (isLikeARow && line.isAfterGap()) {
            all.add(LinePattern.ANY.with(Trait.AFTER_GAP));
        }
        for (int field : labels(List.of())) {
            parts(plain, field).stream()
                    .filter(like -> !isLikeARow && like.starts().matches(".*\\p{L}{4}.*"))
                    .forEach(all::add);
            all.addAll(whole(plain, field));
        }
        all.add(look);
        all.add(look.with(Trait.AFTER_GAP));
        return all;
    }
}
