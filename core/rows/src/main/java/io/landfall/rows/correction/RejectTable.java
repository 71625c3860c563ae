package io.landfall.rows.correction;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.FormulaEscape;
import io.landfall.rows.batch.RejectedRow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of rejected rows that people correct: first whose row it is and what is wrong with it, then the row as it came.
 * No contract can have columns with these names.
 */
public final class RejectTable {
    public static final String FILE = "_file";
    public static final String GENERATION = "_generation";
    public static final String ROW = "_row";
    static final String LINE = "_line";
    private static final String THIS_FOLDER = "./";
    private static final List<String> ABOUT = List.of(FILE, GENERATION, ROW, "_column", "_value", "_reason");

    /** What a workbook says in place of the names that only people read. */
    private static final Map<String, Message> PLAIN = Map.of(
            "_column", Message.of("correction.header.column"),
            "_value", Message.of("correction.header.value"),
            "_reason", Message.of("correction.header.reason"));

    private RejectTable() {}

    /**
     * A line of the table.
     *
     * @param cells its texts
     * @param faulty places of the faulty ones
     * @param lineInFile where the rejected row begins
     */
    record Line(List<String> cells, Set<Integer> faulty, long lineInFile) {}

    /** A file's name that is no formula. With an apostrophe, it could be the name of another file. */
    static String escapeFileName(String name) {
        return FormulaEscape.isFormula(name) ? THIS_FOLDER + name : name;
    }

    /** The name that a cell of {@link #FILE} means. */
    public static String unescapeFileName(String cell) {
        return cell.startsWith(THIS_FOLDER) ? cell.substring(THIS_FOLDER.length()) : cell;
    }

    /** A computed column has nothing to correct. */
    private static List<Column> columns(DatasetContract contract) {
        return contract.columns().stream()
                .filter(column -> !column.isComputed())
                .toList();
    }

    /** The names of all columns. */
    static List<String> header(DatasetContract contract) {
        return Stream.concat(ABOUT.stream(), columns(contract).stream().map(Column::name))
                .toList();
    }

    /** The same for a workbook, which has the headers of the files if the dataset publishes those. */
    static List<String> workbookHeader(DatasetContract contract, String language) {
        return contract.arrival().publish().titles()
                ? Stream.concat(
                                ABOUT.stream().map(name -> plain(contract, name, language)),
                                columns(contract).stream()
                                        .map(column ->
                                                ownHeader(contract, column).orElse(column.name())))
                        .toList()
                : header(contract);
    }

    private static String plain(DatasetContract contract, String name, String language) {
        return Optional.ofNullable(PLAIN.get(name))
                .map(words -> words.in(language))
                .filter(header -> contract.columns().stream()
                        .flatMap(column -> Stream.of(column.name(), column.source()))
                        .noneMatch(own -> letters(own).equalsIgnoreCase(letters(header))))
                .orElse(name);
    }

    private static String letters(String header) {
        return header.replaceAll("\\P{L}", "");
    }

    /** The header of a column in its files, if that can't be taken for another column of this table. */
    public static Optional<String> ownHeader(DatasetContract contract, Column column) {
        return Optional.of(column.source().strip())
                .filter(header -> !header.isEmpty()
                        && !header.startsWith("_")
                        && header.chars().noneMatch(Character::isISOControl)
                        && contract.columns().stream()
                                        .flatMap(each -> Stream.of(
                                                each.name(), each.source().strip()))
                                        .filter(header::equals)
                                        .count()
                                == 1);
    }

    static Line line(DatasetContract contract, FileRef file, Reject reject, String language) {
        List<RejectedRow.Fault> faults = reject.why().faults();
        List<String> cells = new ArrayList<>(List.of(
                file.name(),
                String.valueOf(file.generation()),
                String.valueOf(reject.why().row()),
                faults.stream().map(RejectedRow.Fault::column).collect(Collectors.joining(", ")),
                faults.stream().map(RejectedRow.Fault::value).collect(Collectors.joining(" | ")),
                reject.why().coded().in(language)));
        Map<String, String> texts = reject.byName(); // its own contract may have other columns
        List<Column> columns = columns(contract);
        columns.forEach(column -> cells.add(texts.getOrDefault(column.name(), "")));
        Set<String> names = faults.stream().map(RejectedRow.Fault::column).collect(Collectors.toSet());
        Set<Integer> faulty = new HashSet<>();
        for (int column = 0; column < columns.size(); column++) {
            if (names.contains(columns.get(column).name())) {
                faulty.add(ABOUT.size() + column);
            }
        }
        return new Line(cells, faulty, reject.why().line());
    }
}
