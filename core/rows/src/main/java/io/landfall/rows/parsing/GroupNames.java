package io.landfall.rows.parsing;

import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Table;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Gives each row of a text the name of its group. The layout has the names, since a range may begin inside a group. */
final class GroupNames {
    private static final byte[] NONE = new byte[0];

    private final int column;
    private final NavigableMap<Long, Long> lastLines = new TreeMap<>();
    private final Map<Long, byte[]> names = new HashMap<>();

    private GroupNames(int column, String spans, Map<String, String> headings) {
        this.column = column;
        for (String span : spans.split(",", -1)) {
            String[] ends = span.split("-", -1);
            lastLines.put(Long.valueOf(ends[0]), Long.valueOf(ends[1]));
            names.put(Long.valueOf(ends[0]), headings.getOrDefault(ends[0], "").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** One for each column at whose level the text has groups. */
    static List<GroupNames> of(RangeContext context) {
        Lines lines = context.table().map(Table::lines).orElse(Lines.NONE);
        return context.contract().reading().fromGroup().entrySet().stream()
                .filter(each -> !context.format().hasSheets()
                        && !lines.groupsAt(each.getValue()).isEmpty())
                .map(each -> new GroupNames(
                        context.contract().indexOf(each.getKey()), lines.groupsAt(each.getValue()), lines.headings()))
                .toList();
    }

    void fill(SliceBatch batch) {
        batch.fill(column, line -> {
            Map.Entry<Long, Long> group = lastLines.floorEntry(line);
            return group == null || group.getValue() < line ? NONE : names.getOrDefault(group.getKey(), NONE);
        });
    }
}
