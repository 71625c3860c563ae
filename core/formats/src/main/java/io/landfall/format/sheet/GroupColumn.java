package io.landfall.format.sheet;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Table;
import io.landfall.format.record.CellType;
import io.landfall.format.record.RecordSink;
import io.landfall.format.record.Row;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Gives each row of a sheet the name of its group at one level. The layout has only their lines, and the name of one above the header. */
final class GroupColumn {

    private static final int MAX_NAME_LENGTH = 1_000;

    private final int column;
    private final Map<Integer, Integer> lastLines = new HashMap<>();
    private final Map<String, String> headings;
    private byte[] name = new byte[0];
    private int lastLine;

    private GroupColumn(int column, String spans, Map<String, String> headings) {
        this.column = column;
        this.headings = headings;
        for (String span : spans.split(",", -1)) {
            String[] ends = span.split("-", -1);
            lastLines.put(Integer.valueOf(ends[0]), Integer.valueOf(ends[1]));
            if (headings.containsKey(ends[0]) && lastLine == 0) {
                name = headings.get(ends[0]).getBytes(StandardCharsets.UTF_8);
                lastLine = Integer.parseInt(ends[1]);
            }
        }
    }

    /** Those of a contract for whose levels a table has groups. */
    static List<GroupColumn> of(DatasetContract contract, Table table) {

        return contract.reading().fromGroup().entrySet().stream()
                .filter(each -> !table.lines().groupsAt(each.getValue()).isEmpty())
                .map(each -> new GroupColumn(
                        contract.indexOf(each.getKey()),
                        table.lines().groupsAt(each.getValue()),
                        table.lines().headings()))
                .toList();
    }

    /** Takes a line that is no row. The name of a group is its first cell and its further words; a number beside words may be its sum. */
    void see(int line, SheetRow row) {
        Integer last = lastLines.get(line);
        if (last == null) {
            return;
        }
        List<String> texts = new ArrayList<>();
        boolean beginsWithNumber = false;
        for (int at : row.values().values()) {
            String text = Row.trimmed(StoredCell.text(row.data, at));
            boolean isWords = StoredCell.type(row.data, at) == CellType.TEXT
                    && text.chars().anyMatch(Character::isLetter);
            if (isWords || (texts.isEmpty() && !text.isEmpty())) {
                beginsWithNumber |= StoredCell.type(row.data, at) == CellType.NUMBER;
                texts.add(text);
            }
        }
        String joined = headings.getOrDefault(
                String.valueOf(line),
                texts.stream()
                        .skip(beginsWithNumber && texts.size() > 1 ? 1 : 0)
                        .distinct()
                        .collect(Collectors.joining(" ")));
        name = joined.substring(0, Math.min(joined.length(), MAX_NAME_LENGTH)).getBytes(StandardCharsets.UTF_8);
        lastLine = last;
    }

    void emit(int line, RecordSink sink) {
        if (line <= lastLine) {
            sink.value(column, name, 0, name.length);
        }
    }
}
