package io.landfall.job.window;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.source.StreamWindow;
import io.landfall.contract.source.StreamWindow.Figure;
import io.landfall.contract.source.StreamWindow.Kind;
import java.util.stream.Collectors;

/**
 * The uid of the operator that holds a window's sums. It is a hash of the window's definition, so that a changed window does
 * not continue with sums of other columns or lengths.
 *
 * <p>The hashed text is a stored format: checkpoints contain its hash. Append a new property of windows only where it differs
 * from its default.
 */
final class WindowUid {
    private static final String PREFIX = "sum-up-";

    private WindowUid() {}

    static String of(String dataset, StreamWindow window) {
        String definition = "StreamWindow[length=%s, time=%s, lateness=%s, by=[%s], figures=[%s], topic=%s]"
                .formatted(
                        window.length(),
                        window.time(),
                        window.lateness(),
                        String.join(", ", window.by()),
                        window.figures().stream().map(WindowUid::text).collect(Collectors.joining(", ")),
                        window.topic());
        return PREFIX + FileRef.idOf(dataset, definition);
    }

    private static String text(Figure figure) {
        return "Figure[column=%s, kind=%s, name=%s]".formatted(figure.column(), text(figure.kind()), figure.name());
    }

    private static String text(Kind kind) {
        return switch (kind) {
            case COUNT -> "COUNT";
            case SUM -> "SUM";
            case MEAN -> "MEAN";
            case MIN -> "MIN";
            case MAX -> "MAX";
            case FIRST -> "FIRST";
            case LAST -> "LAST";
        };
    }
}
