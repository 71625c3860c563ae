package io.landfall.contract.source;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP API that answers with rows of a dataset.
 *
 * @param address with variables
 * @param headers of each request, with variables
 * @param variables what is asked for one after the other; each combination of their values is a request
 * @param every how often the newest rows are asked for
 * @param period how much one answer covers; empty if the address names no days, so that an answer has what there is now
 * @param delayDays how many days pass until the API has the rows of a day
 * @param paging how an answer leads to further pages, if the contract declares it
 */
public record ApiSource(
        TextTemplate address,
        Map<String, TextTemplate> headers,
        List<Variable> variables,
        Duration every,
        Optional<Period> period,
        int delayDays,
        Optional<Paging> paging)
        implements Source {
    /** Begins the name of a variable for a secret. */
    public static final String SECRET = "secret.";

    /** Variables for days: the first and the last one that a request is about, and the one after. */
    public static final List<String> DAYS = List.of("from", "to", "next");

    /** Format of a day as a number of seconds since 1970. */
    private static final String EPOCH = "epoch";

    public ApiSource {
        headers = Map.copyOf(headers);
        variables = List.copyOf(variables);
    }

    /** An API whose contract says nothing of pages. */
    public ApiSource(
            TextTemplate address,
            Map<String, TextTemplate> headers,
            List<Variable> variables,
            Duration every,
            Optional<Period> period,
            int delayDays) {
        this(address, headers, variables, every, period, delayDays, Optional.empty());
    }

    /**
     * Something that the address has a value of.
     *
     * @param values all that it takes
     */
    public record Variable(String name, List<Value> values) {
        public Variable {
            values = List.copyOf(values);
        }
    }

    /**
     * A value.
     *
     * @param name stands in the names of inputs
     * @param fields such as {@code latitude}; none of a plain value
     */
    public record Value(String name, Map<String, String> fields) {
        public Value {
            fields = Map.copyOf(fields);
        }
    }

    /**
     * What the requests of one moment or period are about.
     *
     * @param name in the names of inputs
     * @param from first day
     * @param to last day of which there are rows
     * @param complete whether the answers stay the same from now on
     */
    public record Piece(String name, LocalDate from, LocalDate to, boolean complete) {}

    /** The host that is asked, for people. */
    public String host() {
        return address.text().replaceFirst("(?s)^https?://([^/?:]+).*", "$1");
    }

    /** The newest day of which the API has rows. */
    public LocalDate newestDay(Instant now) {
        return LocalDate.ofInstant(now, ZoneOffset.UTC).minusDays(delayDays);
    }

    /**
     * The whole periods that some days lie in, up to the newest day of which there are rows. If an answer has what there is
     * now, there is one piece, named after the time at which the interval begins.
     */
    public List<Piece> pieces(LocalDate from, LocalDate to, Instant now) {
        if (period.isEmpty()) {
            Instant begin = begin(now);
            LocalDate day = LocalDate.ofInstant(begin, ZoneOffset.UTC);
            return List.of(new Piece(begin.toString(), day, day, true));
        }
        Period length = period.get();
        LocalDate newest = newestDay(now);
        LocalDate last = to.isBefore(newest) ? to : newest;
        List<Piece> pieces = new ArrayList<>();
        for (LocalDate first = length.first(from); !first.isAfter(last); first = length.next(first)) {
            LocalDate end = length.next(first).minusDays(1);
            pieces.add(new Piece(length.name(first), first, end.isBefore(newest) ? end : newest, end.isBefore(newest)));
        }
        return Collections.unmodifiableList(pieces);
    }

    /** When the interval began that a time lies in. */
    public Instant begin(Instant now) {
        long seconds = Math.max(1, every.toSeconds());
        return Instant.ofEpochSecond(Math.floorDiv(now.getEpochSecond(), seconds) * seconds);
    }

    /** How many requests a piece takes. */
    public int requestsOfPiece() {
        return variables.stream().mapToInt(variable -> variable.values().size()).reduce(1, Math::multiplyExact);
    }

    /** The requests about a piece, one for each combination of values. */
    public List<ApiRequest> requests(Piece piece) {
        return new ApiPages(address, headers, variables, paging).of(piece);
    }

    /** Whether a variable stands for a day, such as {@code from} or {@code from:yyyyMMdd}. */
    public static boolean isDay(String variable) {
        return DAYS.contains(variable.replaceFirst("(?s):.*", ""));
    }

    /**
     * A day as the API wants it.
     *
     * @param format a pattern of {@link DateTimeFormatter}, or {@code epoch}
     * @throws RuntimeException if there is no such format
     */
    public static String formatted(LocalDate day, String format) {
        Instant start = day.atStartOfDay(ZoneOffset.UTC).toInstant();
        return format.equals(EPOCH)
                ? Long.toString(start.getEpochSecond())
                : DateTimeFormatter.ofPattern(format, Locale.ROOT)
                        .format(start.atOffset(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS));
    }
}
