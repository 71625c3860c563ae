package io.landfall.drafting.view;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.message.Message;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Row;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.mark.MarkedSheets;
import io.landfall.reading.mark.Wording;
import io.landfall.reading.row.HeaderKey;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns pointings ("line 3 of this file is the header") into marks that fit other files too ("the header has Item and Amount"). */
final class Marking {
    private static final int MAX_POINTINGS = 100;

    private final List<Page> pages;
    private final Optional<DatasetContract> contract;
    private final List<Mark> saved;
    private final List<Mark> marks = new ArrayList<>();
    private final List<Message> problems = new ArrayList<>();
    private final Map<Pointing, List<String>> idsOfMarks = new HashMap<>();

    Marking(List<Page> pages, Optional<DatasetContract> contract, List<Mark> saved) {
        this.pages = pages;
        this.contract = contract;
        this.saved = new ArrayList<>(saved);
    }

    List<Mark> marks() {
        return List.copyOf(marks);
    }

    /** Makes the {@link #marks}. Returns the reason for each pointing that has no effect. */
    List<Message> apply(List<Pointing> pointings) throws IOException {
        if (pointings.size() > MAX_POINTINGS) {
            derive(List.of());
            return List.of(Message.of("mark.many").with("max", MAX_POINTINGS));
        }
        List<Pointing> kept = new ArrayList<>();
        for (Pointing pointing : pointings) {
            if (pointing.kind() != Pointing.Kind.UNMARK) {
                kept.removeIf(earlier -> isOfLines(earlier)
                        && isOfLines(pointing)
                        && earlier.sheet().equals(pointing.sheet())
                        && pointing.lines().containsAll(earlier.lines()));
                kept.add(pointing);
            } else if (!saved.removeIf(mark -> mark.id().equals(pointing.value()))) {
                derive(kept);
                kept.removeIf(
                        earlier -> idsOfMarks.getOrDefault(earlier, List.of()).contains(pointing.value()));
            }
            if (changesOrientation(pointing)) {
                // Earlier pointings name the lines and columns of the sheet as it was before.
                kept.removeIf(earlier -> stage(earlier) > 1 && earlier.sheet().equals(pointing.sheet()));
            }
        }
        derive(kept);
        return List.copyOf(problems);
    }

    private static boolean changesOrientation(Pointing pointing) {
        return pointing.kind() == Pointing.Kind.TRANSPOSED
                || (pointing.kind() == Pointing.Kind.UNMARK
                        && pointing.value().startsWith(Mark.Kind.TRANSPOSED.word()));
    }

    private static boolean isOfLines(Pointing pointing) {
        return stage(pointing) == 4;
    }

    /** The order in which marks are made, since each stage needs those before: the header depends on the delimiter, for example. */
    private static int stage(Pointing pointing) {
        return switch (pointing.kind()) {
            case READ_SHEET, ONLY_SHEET, LEAVE_SHEET, CHARSET, DELIMITER -> 0;
            case TRANSPOSED -> 1;
            case HEADER, NO_HEADER -> 2;
            case RANGE, FIRST_ROW, LAST_ROW -> 3;
            case SUBTOTAL, GROUP, NO_DATA, DATA -> 4;
            case TITLE_COLUMN, TITLE_DATE, TITLE_SENDER, SECTIONS, UNMARK -> 5;
        };
    }

    private void derive(List<Pointing> pointings) throws IOException {
        marks.clear();
        marks.addAll(saved);
        problems.clear();
        Set<Page> withLines = new LinkedHashSet<>();
        for (Pointing pointing : pointings.stream()
                .sorted(Comparator.comparingInt(Marking::stage))
                .toList()) {
            List<Mark> before = marks();
            try {
                add(pointing, pointings);
                idsOfMarks.put(
                        pointing,
                        marks.stream()
                                .filter(mark -> !before.contains(mark))
                                .map(Mark::id)
                                .toList());
                if (isOfLines(pointing)) {
                    withLines.add(page(pointing));
                }
            } catch (InvalidEditException e) {
                marks.clear();
                marks.addAll(before);
                problems.add(e.coded());
            }
        }
        for (Page page : withLines) {
            new LineMarks(page, contract, marks).complete();
        }
    }

    Page page(Pointing pointing) {
        return pages.stream()
                .filter(page -> pointing.sheet().isEmpty() || page.name().equals(pointing.sheet()))
                .findFirst()
                .orElseThrow(() -> new InvalidEditException(
                        Message.of("mark.no-sheet").with("sheet", Decisions.shown(pointing.sheet()))));
    }

    private void add(Pointing pointing, List<Pointing> all) throws IOException {
        Page page = page(pointing);
        TableMarks table = new TableMarks(page, contract, marks);
        List<Pointing> onSheet = all.stream()
                .filter(other -> other.sheet().equals(pointing.sheet()))
                .toList();
        switch (pointing.kind()) {
            case READ_SHEET, ONLY_SHEET, LEAVE_SHEET -> addSheet(kind(pointing), page);
            case CHARSET, DELIMITER -> addValue(Mark.ofValue(kind(pointing), pointing.value(), ""), page);
            case HEADER ->
                table.header(
                        pointing.lines(),
                        onSheet.stream()
                                .filter(other -> other.kind() == Pointing.Kind.RANGE)
                                .map(Pointing::columns)
                                .reduce(List.of(), (earlier, later) -> later));
            case TRANSPOSED -> table.transposed(pointing.lines());
            case NO_HEADER -> table.noHeader();
            case RANGE -> table.range(pointing);
            case FIRST_ROW -> table.firstRow(pointing.lines());
            case LAST_ROW -> table.lastRow(pointing.lines(), true);
            case SUBTOTAL, GROUP, NO_DATA, DATA ->
                new LineMarks(page, contract, marks)
                        .add(
                                kind(pointing),
                                pointing,
                                onSheet.stream()
                                        .filter(other -> isOfLines(other) && other.kind() != pointing.kind())
                                        .flatMap(other -> other.lines().stream())
                                        .collect(Collectors.toSet()));
            case TITLE_COLUMN, TITLE_DATE, TITLE_SENDER, SECTIONS, UNMARK -> {} // these become columns, not marks
        }
    }

    private static Mark.Kind kind(Pointing pointing) {
        return Mark.Kind.valueOf(pointing.kind().name());
    }

    private void addValue(Mark mark, Page page) throws IOException {
        marks.removeAll(mark.mark().among(marks));
        marks.add(mark);
        Optional<TextSource> text =
                mark.hasContent() ? page.open(Optional.empty(), marks).text() : Optional.empty();
        if (mark.mark() == Mark.Kind.CHARSET
                && text.filter(found -> found.charset()
                                .startsWith(Charset.forName(mark.value()).name()))
                        .isEmpty()) {
            throw new InvalidEditException(
                    Message.of("mark.wrong-charset").with("charset", Decisions.shown(mark.value())));
        }
        if (mark.mark() == Mark.Kind.DELIMITER
                && text.filter(found -> PageWindow.delimiter(found.syntax()).equals(mark.value()))
                        .isEmpty()) {
            throw new InvalidEditException(
                    Message.of("mark.wrong-delimiter").with("delimiter", Decisions.shown(mark.value())));
        }
    }

    private void addSheet(Mark.Kind kind, Page page) throws IOException {
        List<Page> others = pages.stream()
                .filter(other -> !other.ownName().equals(page.ownName()))
                .toList();
        if (others.isEmpty()) {
            throw new InvalidEditException(Message.of("mark.single-sheet"));
        }
        List<Row> otherTops = new ArrayList<>();
        for (Page other : others) {
            otherTops.addAll(other.top());
        }
        List<Row> top = page.top();
        String general = Wording.general(page.ownName());
        // A bare month or number says nothing about a sheet that is to be left out.
        boolean isGeneral = (kind != Mark.Kind.LEAVE_SHEET || Wording.hasLetters(general))
                && others.stream().noneMatch(other -> Wording.of(general).is(Wording.of(other.ownName())));
        marks.removeAll(MarkedSheets.among(marks).stream()
                .filter(mark ->
                        kind == Mark.Kind.ONLY_SHEET || Wording.of(mark.value()).is(Wording.of(page.ownName())))
                .toList());
        marks.add(Mark.ofValue(
                kind, isGeneral ? general : HeaderKey.tidy(page.ownName()), TableMarks.title(top, otherTops)));
    }
}
