package io.landfall.reading.mark;

import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.message.Message;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.row.LineAccount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds where each marked group ends: at the next one of its level or a higher one, or at a row that is no deeper than a parent. */
final class MarkedGroups {
    /** The names of a text's groups are listed in the ledger. */
    private static final int MAX_HEADINGS = 50_000;

    private final List<Head> stacked = new ArrayList<>();
    private final NavigableMap<Integer, Head> open = new TreeMap<>();
    private final NavigableMap<Integer, List<String>> spans = new TreeMap<>();
    private final Map<String, String> headings = new HashMap<>();
    private long last;

    private record Head(BodyLine line, Mark mark) {
        boolean endsAbove(BodyLine row) {
            LinePattern like = mark.like().orElseThrow();
            return line.isParent()
                    && (like.outline().isPresent() || like.traits().contains(LinePattern.Trait.PARENT))
                    && row.depth() <= line.depth();
        }
    }

    void addHead(BodyLine line, Mark mark) {
        stacked.add(new Head(line, mark));
    }

    /** No reader of rows sees this line, so the layout has its name. */
    void addTitle(BodyLine line, Mark mark) {
        addHead(line, mark);
        headings.put(String.valueOf(line.number()), name(line.row().texts()));
    }

    void addRow(BodyLine line) {
        for (int at = 0; at < stacked.size(); at++) {
            Head head = stacked.get(at);
            // Of levels that look the same, the lowest stands directly above the rows.
            int lower = Math.max(1, head.mark().rows()) - 1;
            long following = stacked.subList(at + 1, stacked.size()).stream()
                    .limit(lower)
                    .takeWhile(next -> next.mark().equals(head.mark()))
                    .count();
            int level = Math.max(1, head.mark().level()) + lower - (int) following;
            close(level);
            open.put(level, head);
        }
        stacked.clear();
        open.entrySet().stream()
                .filter(each -> each.getValue().endsAbove(line))
                .map(Map.Entry::getKey)
                .findFirst()
                .ifPresent(this::close);
        last = line.number();
    }

    private void close(int from) {
        open.tailMap(from).forEach((level, head) -> {
            Row row = head.line().row();
            spans.computeIfAbsent(level, any -> new ArrayList<>()).add(row.line() + "-" + Math.max(row.line(), last));
            if (!row.isOfSheet()) {
                headings.put(String.valueOf(row.line()), name(row.texts()));
            }
        });
        open.tailMap(from).clear();
    }

    /** As on a sheet: the first cell, and the further words. */
    private static String name(List<String> texts) {
        return HeaderKey.tidy(Stream.concat(
                        texts.stream().limit(1),
                        texts.stream().filter(text -> CellKind.of(text) == CellKind.TEXT && Wording.hasLetters(text)))
                .distinct()
                .collect(Collectors.joining(" ")));
    }

    boolean isEmpty() {
        return open.isEmpty() && spans.isEmpty();
    }

    void pin(LineAccount account) throws UnreadableFileException {
        close(1);
        if (headings.size() > MAX_HEADINGS) {
            throw new UnreadableFileException(
                    "too-many-remarks", Message.of("mark.many-groups").with("max", MAX_HEADINGS));
        }
        account.groups(IntStream.rangeClosed(1, spans.lastKey())
                .mapToObj(level -> String.join(",", spans.getOrDefault(level, List.of())))
                .toList());
        account.headings(headings);
    }
}
