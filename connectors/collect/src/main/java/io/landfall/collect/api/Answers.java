package io.landfall.collect.api;

import io.landfall.collect.handover.HandOver;
import io.landfall.collect.handover.JobCommands;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.source.ApiRequest;
import io.landfall.contract.source.ApiSource;
import io.landfall.contract.source.CollectedInput;
import io.landfall.contract.source.Paging;
import io.landfall.contract.text.Sha256;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an API has answered about a dataset. An answer is on HDFS before the next request is sent, so that none is repeated
 * after a failure.
 */
final class Answers {
    /** Of answers that have what there was at a time, only the newest matter. */
    private static final Duration REMEMBERED = Duration.ofDays(1);

    /** Days that are asked for again if an answer is missing. */
    private static final int LOOKED_BACK = 31;

    private static final int ID_DIGITS = 16;

    private final String dataset;
    private final boolean hasPeriods;
    private final Clock clock;
    private final HandOver handOver;
    private final Map<String, CollectedInput> known = new HashMap<>();
    private final Map<String, String> unlisted = new HashMap<>();

    private Answers(WebHdfs hdfs, String dataset, boolean hasPeriods, JobCommands job, Clock clock) {
        this.dataset = dataset;
        this.hasPeriods = hasPeriods;
        this.clock = clock;
        this.handOver = new HandOver(hdfs, dataset, job, clock, this::remembered);
    }

    /**
     * Reads what is there.
     *
     * @param hasPeriods whether each answer is about certain days
     * @param since when the present contracts came into force; older answers that no list names may be to other requests
     */
    static Answers read(WebHdfs hdfs, String dataset, boolean hasPeriods, JobCommands job, Instant since, Clock clock)
            throws IOException, InterruptedException {
        Answers answers = new Answers(hdfs, dataset, hasPeriods, job, clock);
        HandOver.Found found = answers.handOver.find();
        found.listed().forEach(answers::remember);
        for (String name : found.others()) {
            if (fetchedAt(name).isAfter(since)) {
                answers.unlisted.put(name.substring(0, ID_DIGITS), name);
            } else {
                answers.handOver.remove(name);
            }
        }
        return answers;
    }

    private static Instant fetchedAt(String content) {
        return Instant.ofEpochMilli(Long.parseLong(content.substring(ID_DIGITS + 1)));
    }

    private void remember(CollectedInput input) {
        known.merge(input.name(), input, (one, other) -> one.fetchedAt().isAfter(other.fetchedAt()) ? one : other);
    }

    private Collection<CollectedInput> remembered() {
        Instant oldest = clock.instant().minus(REMEMBERED);
        known.values()
                .removeIf(answer -> !hasPeriods
                        && answer.name().startsWith(FileRef.API)
                        && answer.fetchedAt().isBefore(oldest));
        return known.values();
    }

    /** Whether a request needs not be sent, since its answer is complete, or as new as wanted. */
    boolean has(ApiRequest request, Instant since) {
        CollectedInput answer = known.get(request.name());
        return answer != null
                && answer.asked().equals(asked(request))
                && (answer.complete() || !answer.fetchedAt().isBefore(since));
    }

    /**
     * The first day whose answers may be incomplete, or missing since the API refused them; empty if there are no answers.
     * Earlier ones are fetched on request only.
     */
    Optional<LocalDate> firstOpenDay() {
        Optional<LocalDate> oldest =
                known.values().stream().map(CollectedInput::day).min(LocalDate::compareTo);
        Optional<LocalDate> newest =
                known.values().stream().map(CollectedInput::day).max(LocalDate::compareTo);
        Optional<LocalDate> open = known.values().stream()
                .filter(answer -> !answer.complete())
                .map(CollectedInput::day)
                .min(LocalDate::compareTo);
        return newest.map(day -> day.minusDays(LOOKED_BACK))
                .map(day -> open.filter(day::isAfter).orElse(day))
                .map(day -> oldest.filter(day::isBefore).orElse(day));
    }

    /** How many answers are known. */
    int size() {
        return known.size();
    }

    /** Takes up answers with what there was at a time, which no later request asks for. */
    void recoverMoments(ApiSource source) throws IOException, InterruptedException {
        for (String name : List.copyOf(unlisted.values())) {
            Instant fetchedAt = fetchedAt(name);
            for (Instant begin : List.of(fetchedAt, fetchedAt.minus(source.every()))) {
                for (ApiSource.Piece piece : source.pieces(day(begin), day(begin), begin)) {
                    for (ApiRequest request : source.requests(piece)) {
                        recover(request);
                    }
                }
            }
        }
    }

    /** Takes up an answer that was kept before a failure, and stands in no list. */
    void recover(ApiRequest request) throws IOException, InterruptedException {
        String name = unlisted.remove(FileRef.idOf(dataset, request.name()));
        if (name == null) {
            return;
        }
        Optional<byte[]> content = handOver.stored(name);
        if (content.isPresent()) {
            Instant fetchedAt = fetchedAt(name);
            boolean today = day(fetchedAt).equals(day(clock.instant()));
            add(input(request, content.get(), fetchedAt, request.complete() && today, true));
        }
    }

    private static String asked(ApiRequest request) {
        String pages = request.paging()
                .filter(paging -> paging.follow() != Paging.Follow.NONE)
                .map(paging ->
                        String.join(" ", "", paging.follow().name(), paging.field(), paging.parameter(), paging.more()))
                .orElse("");
        return FileRef.idOf("request", request.address() + pages);
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    private static CollectedInput input(
            ApiRequest request, byte[] content, Instant fetchedAt, boolean complete, boolean changed) {
        return new CollectedInput(
                request.name(),
                content.length,
                fetchedAt,
                Sha256.hex(content),
                asked(request),
                request.day(),
                complete,
                changed);
    }

    /** Keeps the answer to a request. The same content as before is not processed again. */
    void keep(ApiRequest request, byte[] content) throws IOException, InterruptedException {
        CollectedInput before = known.get(request.name());
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        boolean changed = before == null || !before.sha256().equals(Sha256.hex(content));
        CollectedInput answer = input(request, content, now, request.complete(), changed);
        if (changed) {
            handOver.store(answer, content);
        }
        if (changed || request.complete()) {
            add(answer);
        } else {
            remember(answer);
        }
    }

    private void add(CollectedInput answer) throws IOException, InterruptedException {
        remember(answer);
        handOver.add(answer);
    }

    /** Has answers landed that have waited for some seconds. */
    void handOverIfDue() throws IOException, InterruptedException {
        handOver.closeIfDue();
    }

    /** Has all answers landed. */
    void handOver() throws IOException, InterruptedException {
        handOver.close();
    }
}
