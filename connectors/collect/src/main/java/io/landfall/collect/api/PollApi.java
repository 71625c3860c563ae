package io.landfall.collect.api;

import io.landfall.collect.handover.JobCommands;
import io.landfall.collect.handover.Obstacle;
import io.landfall.collect.handover.SourceWarnings;
import io.landfall.collect.http.ApiClient;
import io.landfall.collect.paging.FollowPages;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.source.ApiRequest;
import io.landfall.contract.source.ApiSource;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Set;

/** Asks an API for its newest rows at each interval, and carries out orders for earlier rows in between. */
public final class PollApi {
    private static final long PAUSE_MILLIS = 200;

    private final ApiSource source;
    private final Answers answers;
    private final AskApi api;
    private final FetchOrders orders;
    private final Obstacle obstacle;
    private final Clock clock;
    private Instant next = Instant.MIN;

    /**
     * Reads what was answered before.
     *
     * @param since when the contract was certainly in force
     */
    public PollApi(
            DatasetContract contract,
            Instant since,
            ApiClient client,
            WebHdfs hdfs,
            JobCommands job,
            Obstacle obstacle,
            Clock clock)
            throws IOException, InterruptedException {
        this.source = (ApiSource) contract.arrival().source().orElseThrow();
        this.answers = Answers.read(hdfs, contract.dataset(), source.period().isPresent(), job, since, clock);
        FollowPages pages = new FollowPages(contract, new SourceWarnings(hdfs, contract.dataset()));
        pages.begin();
        this.api = new AskApi(client, contract.format() == FileFormat.JSON_ARRAY, pages, answers, obstacle);
        this.orders = new FetchOrders(hdfs, contract.dataset(), source, answers, api, clock);
        this.obstacle = obstacle;
        this.clock = clock;
        if (source.period().isEmpty()) {
            answers.recoverMoments(source);
        }
    }

    /** Asks until it is interrupted. */
    public void run() throws IOException, InterruptedException {
        while (true) {
            if (!step()) {
                Thread.sleep(PAUSE_MILLIS);
            }
            answers.handOverIfDue();
            obstacle.note();
        }
    }

    /** Does what is due, also for days that passed while this process did not run; false if nothing is. */
    boolean step() throws IOException, InterruptedException {
        Instant now = clock.instant();
        if (now.isBefore(next)) {
            return orders.goOn();
        }
        LocalDate newest = source.newestDay(now);
        LocalDate first = answers.firstOpenDay().orElse(newest);
        Set<String> unanswered = new HashSet<>();
        for (ApiSource.Piece piece : source.pieces(first.isBefore(newest) ? first : newest, newest, now)) {
            for (ApiRequest request : source.requests(piece)) {
                if (!api.ask(request, source.begin(now))) {
                    unanswered.add(request.name());
                }
                answers.handOverIfDue();
            }
        }
        api.reportOnly(unanswered);
        next = source.begin(now).plus(source.every());
        return true;
    }
}
