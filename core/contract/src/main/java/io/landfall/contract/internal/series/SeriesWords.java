package io.landfall.contract.internal.series;

import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.List;

/** A series in words for people. */
public final class SeriesWords {
    private SeriesWords() {}

    /** Its kind, and what differs from the defaults. */
    public static Message of(SeriesRules series) {
        List<Message> parts = new ArrayList<>(List.of(of(series.kind())));
        if (series.complete()) {
            parts.add(Message.of("series.complete"));
        }
        if (series.keyScope() != series.kind().defaultScope()) {
            parts.add(Message.of("series.scope").with("scope", of(series.keyScope())));
        }
        if (series.date() != SeriesRules.DateSource.MODIFIED) {
            parts.add(Message.of("series.date").with("source", of(series.date())));
        }
        return Message.all(parts);
    }

    public static Message of(SeriesRules.Kind kind) {
        return switch (kind) {
            case ADDITIONS -> Message.of("series.additions");
            case OVERLAPPING -> Message.of("series.overlapping");
            case CUMULATIVE -> Message.of("series.cumulative");
            case SNAPSHOTS -> Message.of("series.snapshots");
        };
    }

    public static Message of(SeriesRules.KeyScope scope) {
        return switch (scope) {
            case DATASET -> Message.of("series.scope.dataset");
            case SENDER -> Message.of("series.scope.sender");
            case YEAR -> Message.of("series.scope.year");
            case SNAPSHOT -> Message.of("series.scope.snapshot");
        };
    }

    public static Message of(SeriesRules.DateSource source) {
        return switch (source) {
            case ROWS -> Message.of("series.date.rows");
            case TITLE -> Message.of("series.date.title");
            case SHEET -> Message.of("series.date.sheet");
            case FILE -> Message.of("series.date.file");
            case FOLDER -> Message.of("series.date.folder");
            case MODIFIED -> Message.of("series.date.modified");
        };
    }
}
