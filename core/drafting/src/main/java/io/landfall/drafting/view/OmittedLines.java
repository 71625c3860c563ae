package io.landfall.drafting.view;

import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Map;

/** The lines that a {@link ShownFile} lacks after one of its lines. People see and use the numbers of the whole file. */
record OmittedLines(long after, long count) {
    /** The request by the lines of the shown file. A pointing at an omitted line has no place. */
    SheetRequest shown(SheetRequest request) {
        long from = request.from();
        // A step back from the last lines leads to the end of the first ones.
        boolean isInside = isOmitted(from) && (from == after + 1 || from + request.count() <= after + count);
        return new SheetRequest(
                request.name(),
                request.contract(),
                request.proposal(),
                request.answers(),
                request.pointings().stream().map(this::shown).toList(),
                request.sheet(),
                isInside ? after + 1 : shown(from),
                request.count());
    }

    private Pointing shown(Pointing pointing) {
        return pointing.lines().stream().anyMatch(this::isOmitted)
                ? new Pointing(pointing.kind(), pointing.sheet(), List.of(), List.of(), pointing.value())
                : new Pointing(
                        pointing.kind(),
                        pointing.sheet(),
                        pointing.lines().stream().map(this::shown).toList(),
                        pointing.columns(),
                        pointing.value());
    }

    private long shown(long line) {
        return line > after ? line - count : line;
    }

    private boolean isOmitted(long line) {
        return line > after && line <= after + count;
    }

    private long number(long shown) {
        return shown > after ? shown + count : shown;
    }

    /** The view by the lines of the whole file. */
    SheetView whole(SheetView view) {
        SheetView.Window window = view.window();
        return new SheetView(
                view.sheets(),
                new SheetView.Window(
                        window.sheet(),
                        window.charset(),
                        window.delimiter(),
                        window.columns(),
                        window.lines().stream()
                                .map(line -> new SheetView.Line(
                                        number(line.number()),
                                        line.role(),
                                        line.cells(),
                                        line.styles(),
                                        line.indent(),
                                        line.bold()))
                                .toList(),
                        number(window.lastLine()),
                        true),
                view.marks(),
                view.edits(),
                whole(view.problems()),
                view.result()
                        .map(result -> new SheetView.Result(
                                result.columns(),
                                result.rows(),
                                result.stored(),
                                result.rejected(),
                                whole(result.notes()))),
                view.question().map(asked -> asked.withText(whole(asked.text(), false))),
                view.refusal().map(reason -> whole(reason, false)));
    }

    private List<Message> whole(List<Message> messages) {
        return messages.stream().map(message -> whole(message, false)).toList();
    }

    /** Messages call their line numbers {@code line} and {@code lines}, which may be a phrase with items. */
    private Message whole(Message message, boolean listsLines) {
        Message changed = message;
        for (Map.Entry<String, Object> each : message.values().entrySet()) {
            changed = changed.with(
                    each.getKey(),
                    value(each.getValue(), each.getKey().matches(listsLines ? "lines?|items" : "lines?")));
        }
        return changed;
    }

    private Object value(Object value, boolean isLine) {
        if (value instanceof Message message) {
            return whole(message, isLine);
        }
        if (value instanceof List<?> items) {
            return items.stream().map(item -> value(item, isLine)).toList();
        }
        return isLine && value instanceof Long line ? Long.valueOf(number(line)) : value;
    }
}
