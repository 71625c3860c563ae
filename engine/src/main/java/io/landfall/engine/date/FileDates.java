package io.landfall.engine.date;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.reading.TableLayout;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.format.source.UnreadableFileException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The date that a file is "as of", from where {@code landfall.series} says. Landing pins it among the file's parameters. An empty
 * result means that the time of modification stands for it.
 */
public final class FileDates {
    /** Reason for a file without a date. */
    public static final String REASON = "no-date";

    private static final String TITLE = "title.";

    private FileDates() {}

    /** The date in a path below the dataset's folder, if the contract takes it from there and it is unambiguous. */
    public static Optional<LocalDateTime> ofPath(DatasetContract contract, String path) {
        DateSource source = source(contract);
        return source == DateSource.FILE || source == DateSource.FOLDER
                ? unasked(List.of(DatedText.ofPath(source, contract.senders().withinFolder(path))), Map.of())
                : Optional.empty();
    }

    /** The date of a stored file, also of one that landed under another contract. */
    public static Optional<LocalDateTime> of(DatasetContract contract, LedgerEntry entry, Optional<Span> span) {
        DateSource source = source(contract);
        if (source == DateSource.ROWS) {
            return span.map(Span::last);
        }
        String path = contract.senders().withinFolder(entry.file().name());
        return Optional.ofNullable(entry.parameters().get(parameter(source)))
                .map(LocalDateTime::parse)
                .or(() -> unasked(texts(source, path, entry.layout(), entry.parameters()), entry.allAnswers()));
    }

    static DateSource source(DatasetContract contract) {
        return contract.series().map(SeriesRules::date).orElse(DateSource.MODIFIED);
    }

    static String parameter(DateSource source) {
        return "landfall.date." + source.name().toLowerCase(Locale.ROOT);
    }

    private static Optional<LocalDateTime> unasked(List<DatedText> texts, Map<String, String> answers) {
        try {
            return dates(texts, new Decisions(answers, Decisions.Asker.WAIT)).stream()
                    .max(Comparator.naturalOrder());
        } catch (UnreadableFileException e) {
            return Optional.empty(); // landing asks or refuses
        }
    }

    private static List<LocalDateTime> dates(List<DatedText> texts, Decisions decisions)
            throws UnreadableFileException {
        List<LocalDateTime> dates = new ArrayList<>();
        for (DatedText text : texts) {
            dates.add(text.date(decisions));
        }
        return dates;
    }

    /** One text for the file, or one for each of its tables. */
    private static List<DatedText> texts(
            DateSource source, String path, Optional<TableLayout> layout, Map<String, String> parameters) {
        return switch (source) {
            case ROWS, MODIFIED -> List.of();
            case FILE, FOLDER -> List.of(DatedText.ofPath(source, path));
            case TITLE -> List.of(title(parameters));
            case SHEET ->
                layout.map(found -> found.tables().stream()
                                .map(table ->
                                        new DatedText(source, table.syntax().sheet()))
                                .toList())
                        .orElseGet(() -> List.of(new DatedText(source, "")));
        };
    }

    /** The title lines that have a date. */
    private static DatedText title(Map<String, String> parameters) {
        return new DatedText(
                DateSource.TITLE,
                new TreeMap<>(parameters)
                        .entrySet().stream()
                                .filter(line -> line.getKey().startsWith(TITLE))
                                .map(line ->
                                        line.getKey().substring(TITLE.length()).replaceFirst("^\\d+$", "") + ": "
                                                + line.getValue())
                                .filter(line -> new DatedText(DateSource.TITLE, line).hasDate())
                                .collect(Collectors.joining("\n")));
    }
}
