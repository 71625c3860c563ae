package io.landfall.contract.sender;

import io.landfall.contract.json.Json;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The periods of a dataset for which people have stopped waiting. The bot keeps this copy of its table on HDFS for reports.
 */
public record ExcusedPeriods(List<Excuse> excuses) {
    /** In place of a sender's name: all files of the period. */
    public static final String ALL = "";

    public ExcusedPeriods {
        excuses = List.copyOf(excuses);
    }

    /** A sender or {@link #ALL}, and the first day of a period. */
    public record Excuse(String sender, LocalDate period) {}

    /** Where those of a dataset are below the HDFS root. */
    public static String path(String dataset) {
        return "control/excused/" + dataset + ".json";
    }

    /** Parses the file at {@link #path}; without one, nothing is excused. */
    public static ExcusedPeriods of(Optional<byte[]> file) {
        return file.map(bytes -> Json.read(bytes, ExcusedPeriods.class)).orElse(new ExcusedPeriods(List.of()));
    }

    /** Whether no file of a sender is expected for the period that begins on a day. */
    public boolean covers(String sender, LocalDate period) {
        return excuses.contains(new Excuse(sender, period)) || excuses.contains(new Excuse(ALL, period));
    }
}
