package io.landfall.reading.layout;

import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.row.Remarks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds a table that goes on to the right under the same headers, to fit a page. */
final class SideBlocks {
    private SideBlocks() {}

    /** Its blocks from left to right; none if the sheet has one table, or different ones. */
    static List<SheetHead> of(SheetHead head) throws IOException {
        List<String> names = head.frame().names();
        List<Integer> named = IntStream.range(0, names.size())
                .filter(field -> !names.get(field).isEmpty())
                .boxed()
                .toList();
        List<String> keys = named.stream().map(names::get).map(HeaderKey::of).toList();
        int width = keys.isEmpty() ? 0 : keys.subList(1, keys.size()).indexOf(keys.get(0)) + 1;
        if (width < 2
                || keys.size() % width != 0
                || !keys.subList(width, keys.size()).equals(keys.subList(0, keys.size() - width))) {
            return List.of();
        }
        List<SheetHead> blocks = new ArrayList<>();
        for (int at = 0; at < named.size(); at += width) {
            SheetHead block = head.only(
                    at == 0 ? 0 : named.get(at),
                    at + width < named.size() ? named.get(at + width) : names.size(),
                    at == 0 ? head.margin() : List.of());
            boolean isApart = at > 0 && SideTables.isGap(head, named.get(at - 1), named.get(at));
            if (at > 0 && !continues(block, blocks.get(blocks.size() - 1), isApart)) {
                return List.of();
            }
            blocks.add(block);
        }
        return Collections.unmodifiableList(blocks);
    }

    /** Blocks about the same items, such as a plan and its result, are different tables. */
    private static boolean continues(SheetHead right, SheetHead left, boolean isApart) {
        List<String> before = firstCells(left);
        List<String> after = firstCells(right);
        if (before.isEmpty() || after.isEmpty()) {
            return isApart && after.isEmpty();
        }
        String last = before.get(before.size() - 1);
        boolean countsOn = last.matches("\\d{1,9}") && after.get(0).equals(String.valueOf(Integer.parseInt(last) + 1));
        return countsOn
                || (isApart
                        && after.size() <= before.size() + 1
                        && before.stream().filter(cell -> !cell.equals(last)).noneMatch(Set.copyOf(after)::contains)
                        && !after.get(0).equals(before.get(0)));
    }

    private static List<String> firstCells(SheetHead block) {
        return block.frame().below().stream()
                .filter(row -> row.filled() > 1 && Remarks.labelField(row) < 0)
                .map(row -> row.texts().get(0))
                .toList();
    }
}
