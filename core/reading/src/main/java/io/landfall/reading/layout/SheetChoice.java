package io.landfall.reading.layout;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.template.TemplateLayout;
import io.landfall.format.sheet.Book;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.ColumnNames;
import io.landfall.reading.header.CrossTable;
import io.landfall.reading.header.DeclaredHead;
import io.landfall.reading.mark.MarkedSheets;
import io.landfall.reading.question.TableQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.RowShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Chooses the sheets that have the table of a contract, and names all others in a note. */
final class SheetChoice {

    /** A table is at least so many times longer than an extract of it. */
    private static final int EXTRACT_FACTOR = 10;

    private final DatasetContract contract;
    private final Decisions decisions;
    private final ColumnNames names;
    private final Set<Sheet> headless = new HashSet<>();

    /** A sheet, with the names in its best header and how many of them are columns. */
    private record Match(Sheet sheet, List<String> header, int count) {}

    SheetChoice(DatasetContract contract, Decisions decisions) {
        this.contract = contract;
        this.decisions = decisions;
        this.names = new ColumnNames(contract);
    }

    /** The visible sheets that have cells; there is at least one. */
    static List<Sheet> visible(Book book) throws UnreadableFileException {
        List<Sheet> visible = book.sheets().stream()
                .filter(sheet -> !sheet.isHidden() && !sheet.isEmpty())
                .toList();
        if (visible.isEmpty()) {
            throw new UnreadableFileException("empty", Message.of("sheet.empty"));
        }
        return visible;
    }

    /** The sheets to read. If none has the table, it is the closest one, so that its refusal explains what is missing. */
    List<Sheet> of(Book book) throws IOException {
        Sheet first = book.sheets().get(0);
        Set<Sheet> others = book.sheets().stream()
                .filter(sheet -> !sheet.isEmpty() && !sheet.name().equals(TemplateLayout.LISTS))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        MarkedSheets<Sheet> marked = MarkedSheets.of(book, decisions);
        List<Sheet> chosen;
        if (!marked.isEmpty()) {
            chosen = marked.allowed(
                    contract.place().isPresent() || contract.prefersDeclared()
                            ? declared(book)
                            : matching(marked.allowed(visible(book)), others));
            chosen.forEach(others::remove);
        } else if (contract.format().hasSheets()
                && contract.place().isPresent()
                && !first.name().isEmpty()) {
            chosen = List.of(book.sheet(contract.place().get()));
            others.remove(chosen.get(0));
            note(sheets -> Message.of("sheet.not-declared").with("sheets", sheets), others, sheet -> true);
        } else if (contract.format() == FileFormat.XLSX && contract.prefersDeclared() && hasTable(first, book)) {
            chosen = List.of(first);
            others.remove(first);
            Set<Sheet> alike = alike(match(first), others);
            note(sheets -> Message.of("sheet.further").with("sheets", sheets), others, alike::contains);
        } else {
            chosen = matching(visible(book), others);
        }
        note(sheets -> Message.of("sheet.hidden").with("sheets", sheets), others, Sheet::isHidden);
        note(sheets -> Message.of("sheet.not-read").with("sheets", sheets), others, sheet -> true);
        return chosen;
    }

    /** The sheet that the contract names or numbers, or else the first; none if it is missing. */
    private List<Sheet> declared(Book book) {
        String place = contract.place().orElse("1");
        return book.sheets().stream()
                .filter(sheet -> sheet.name().equals(place)
                        || String.valueOf(book.sheets().indexOf(sheet) + 1).equals(place))
                .limit(1)
                .toList();
    }

    /** Whether the first sheet is more than a cover. A cover may happen to name one column, while another sheet has many. */
    private boolean hasTable(Sheet first, Book book) throws IOException {
        int count = match(first).count();
        for (Sheet other : book.sheets()) {
            if (other.isIntact()
                    && !other.isHidden()
                    && count <= 1
                    && match(other).count() > 2 * count) {
                return false;
            }
        }
        return true;
    }

    private Set<Sheet> alike(Match first, Set<Sheet> others) throws IOException {
        Set<Sheet> alike = new HashSet<>();
        for (Sheet other : others) {
            if (other.isIntact() && !other.isHidden() && isNear(match(other), first)) {
                alike.add(other);
            }
        }
        return alike;
    }

    private static boolean isNear(Match match, Match best) {
        return match.count() > 0 && 5 * match.count() >= 4 * best.count();
    }

    private List<Sheet> matching(List<Sheet> visible, Set<Sheet> others) throws IOException {
        List<Match> matches = new ArrayList<>();
        for (Sheet sheet : visible) {
            matches.add(match(sheet));
        }
        Match best = Collections.max(
                matches,
                Comparator.comparingInt(Match::count)
                        .thenComparingLong(match -> match.sheet().lines(1).count()));
        List<Sheet> chosen = new ArrayList<>();
        matches.removeIf(match -> isExtract(match, best));
        for (Match match : matches) {
            boolean isPossible = match.header().size() >= best.count() || !lacksMandatory(match);
            boolean isSure = match.equals(best) || (isNear(match, best) && isPossible);
            if (isSure || (isPossible && 2 * match.count() > best.count())) {
                others.remove(match.sheet());
                if (isSure || isWanted(TableQuestions.someColumns(match.sheet().name(), match.header()), decisions)) {
                    chosen.add(match.sheet());
                }
            } else if (match.count() == 0 && best.count() > 0 && continuesTable(match.sheet())) {
                others.remove(match.sheet());
                if (isWanted(TableQuestions.continues(match.sheet().name()), decisions)) {
                    chosen.add(match.sheet());
                    headless.add(match.sheet());
                }
            }
        }
        return chosen;
    }

    /** Rankings and the like are short, and stand in blocks side by side, while the whole table has one block. */
    private boolean isExtract(Match match, Match best) {
        List<String> header = match.header();
        int[] columns = names.match(header);
        return contract.grows()
                && match.count() > 0
                && Set.copyOf(best.header()).size() == best.header().size()
                && EXTRACT_FACTOR * match.sheet().lines(1).count()
                        < best.sheet().lines(1).count()
                && IntStream.range(0, columns.length)
                        .allMatch(field -> columns[field] < 0 || Collections.frequency(header, header.get(field)) > 1);
    }

    /** Whether a chosen sheet continues the table without a header. */
    boolean isHeadless(Sheet sheet) {
        return headless.contains(sheet);
    }

    private boolean continuesTable(Sheet sheet) throws IOException {
        Frame frame = SheetHead.of(sheet, contract).frame();
        RowShape shape = frame.shape();
        if (!contract.csv().header().present()
                || shape.width() != names.inFile().size()
                || shape.width() < 3) {
            return false;
        }
        RowShape.Fit fit = shape.declared(
                        names.inFile().stream()
                                .sorted()
                                .mapToInt(Integer::intValue)
                                .toArray(),
                        contract.columns())
                .fit(frame.below().get(0));
        return fit.good() > 0 && fit.bad() == 0;
    }

    private boolean lacksMandatory(Match match) {
        Set<Integer> found = IntStream.of(names.match(match.header())).boxed().collect(Collectors.toSet());
        return names.inFile().stream()
                .anyMatch(index -> !found.contains(index)
                        && contract.columns().get(index).presence() == Column.Presence.MANDATORY);
    }

    static boolean isWanted(Question question, Decisions decisions) throws UnreadableFileException {
        return decisions.decide(question).equals(Decisions.KEEP);
    }

    /** Without a header, a sheet matches by the kinds of its values. */
    private Match match(Sheet sheet) throws IOException {
        SheetHead head = SheetHead.of(sheet, contract);
        if (!contract.csv().header().present()) {
            DatasetContract local = head.local(contract);
            List<CellKind> kinds = head.frame().shape().kinds();
            boolean fits = local.columns().stream()
                    .allMatch(column -> column.fromName().isPresent()
                            || (column.position() > 0
                                    && (CellKind.of(column.type()) == CellKind.TEXT
                                            || kinds.get(column.position() - 1) != CellKind.TEXT)));
            return new Match(sheet, head.frame().names(), fits ? names.inFile().size() : 0);
        }
        List<String> header = head.marked(decisions)
                .flatMap(new DeclaredHead(contract, decisions)::fitted)
                .or(() -> names.findHeader(head.frame().rows()))
                .map(Frame::names)
                .orElse(List.of());
        boolean lacksPeriods = contract.reading().unpivot().isPresent()
                && CrossTable.periods(header).isEmpty();
        return new Match(
                sheet,
                header.stream().filter(name -> !name.isEmpty()).toList(),
                lacksPeriods ? 0 : names.count(header));
    }

    /** Names some of the remaining sheets, and removes them. */
    private void note(UnaryOperator<Message> text, Set<Sheet> remaining, Predicate<Sheet> applies) {
        List<String> sheets =
                remaining.stream().filter(applies).map(Sheet::name).toList();
        if (remaining.removeIf(applies)) {
            decisions.note(text.apply(Decisions.listed(sheets)));
        }
    }
}
