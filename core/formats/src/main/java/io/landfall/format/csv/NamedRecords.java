package io.landfall.format.csv;

import io.landfall.contract.reading.Syntax;
import io.landfall.format.csv.NamedLines.Line;
import io.landfall.format.csv.NamedLines.Role;
import io.landfall.format.source.UnreadableFileException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Rewrites {@link NamedLines} as a table with tabs. A record stands in the line in which it begins; the first one stands a line
 * lower, below the header. Titles and footers keep their lines.
 *
 * <p>A record ends where one of its names comes again. Borders part the lines into blocks, and a block belongs to one record.
 */
final class NamedRecords {
    private final List<String> names;
    private final Set<String> marks;
    private final int first;
    private final int last;
    private final StringBuilder out = new StringBuilder();
    private final Map<String, StringBuilder> record = new HashMap<>();
    private final Map<String, StringBuilder> block = new HashMap<>();
    private long recordLine;
    private long blockLine;
    private long nextLine = 1;

    /** Of the last field; empty after a border. */
    private String name = "";

    /** Whether the block repeats only the last names of the record above, as the second item of an order does. */
    private boolean isPart;

    NamedRecords(Syntax syntax) {
        this.names = syntax.names();
        this.marks = syntax.place().lines().collect(Collectors.toSet());
        this.first = syntax.cuts().get(0);
        this.last = syntax.cuts().get(1);
    }

    /** Takes the next line, and returns the lines of the table that are complete. */
    String take(String text, long number) throws UnreadableFileException {
        out.setLength(0);
        if (number == first) {
            write(number, names);
        }
        if (number >= first && number <= last) {
            add(Line.of(text, marks, !name.isEmpty() && !name.equals(NamedLines.HEADING)), number);
        } else if (!text.isBlank() && !marks.contains(text.strip()) && !(number > last && isEndMark(text))) {
            write(number, List.of(text));
        }
        if (number == last) {
            endBlock();
            endRecord();
        }
        return out.toString();
    }

    /** A single word, such as {@code EOF}. */
    private static boolean isEndMark(String text) {
        return text.strip().chars().allMatch(Character::isLetter);
    }

    private void add(Line line, long number) throws UnreadableFileException {
        if (line.role() == Role.BORDER || line.role() == Role.HEADING) {
            endBlock();
        }
        if (line.role() == Role.BORDER) {
            return;
        }
        boolean continues = line.role() == Role.TEXT || line.name().equals(name);
        if (!continues) {
            if (block.containsKey(line.name()) || (isPart && line.name().equals(names.get(0)))) {
                endBlock();
                endRecord();
                isPart = !line.name().equals(names.get(0));
            }
            blockLine = block.isEmpty() ? number : blockLine;
            name = line.name();
        }
        // No number survives a second value, so that its row is rejected.
        StringBuilder value = block.computeIfAbsent(name, any -> new StringBuilder());
        value.append(value.isEmpty() ? "" : line.role() == Role.TEXT ? " " : "; ")
                .append(line.value());
        if (block.values().stream().mapToLong(StringBuilder::length).sum() > RecordScanner.MAX_RECORD_BYTES) {
            throw RewrittenLines.tooLong(blockLine);
        }
    }

    private void endBlock() {
        if (!Collections.disjoint(record.keySet(), block.keySet())) {
            endRecord();
        }
        recordLine = record.isEmpty() ? blockLine : recordLine;
        record.putAll(block);
        block.clear();
        name = "";
        isPart = false;
    }

    private void endRecord() {
        if (!record.isEmpty()) {
            write(
                    recordLine,
                    names.stream()
                            .map(each -> record.containsKey(each) ? String.valueOf(record.get(each)) : "")
                            .toList());
        }
        record.clear();
    }

    private void write(long line, List<String> cells) {
        for (; nextLine < line; nextLine++) {
            out.append('\n');
        }
        nextLine++;
        out.append(cells.stream()
                .map(cell -> cell.isEmpty() ? cell : '"' + cell.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining("\t", "", "\n")));
    }
}
