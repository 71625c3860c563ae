package io.landfall.collect.api;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.contract.source.ApiRequest;
import io.landfall.contract.source.ApiSource;
import io.landfall.contract.source.ApiSource.Piece;
import io.landfall.contract.source.FetchOrder;
import io.landfall.contract.source.FetchProgress;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out what people want to have from an API, a second's work at a time, so that the newest rows don't wait. */
final class FetchOrders {
    private static final Logger LOG = LoggerFactory.getLogger(FetchOrders.class);
    private static final Duration AT_ONCE = Duration.ofSeconds(1);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    /** An API that refuses so many requests one after the other would refuse the rest, too. */
    private static final int MOST_REFUSED = 20;

    private static final long MOST_DAYS = 366L * 500;
    private static final long MOST_REQUESTS = 200_000;
    private static final String JSON = ".json";

    private final WebHdfs hdfs;
    private final String dataset;
    private final ApiSource source;
    private final Answers answers;
    private final AskApi api;
    private final Clock clock;
    private Instant nextLook = Instant.MIN;
    private @Nullable Current current;

    FetchOrders(WebHdfs hdfs, String dataset, ApiSource source, Answers answers, AskApi api, Clock clock) {
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.source = source;
        this.answers = answers;
        this.api = api;
        this.clock = clock;
    }

    /** An order that is being carried out. */
    private static final class Current {
        private final String id;
        private final FetchOrder order;
        private final int wanted;
        private final Iterator<ApiRequest> requests;
        private int answered;
        private int refused;
        private int refusedLast;
        private String problem = "";

        Current(String id, FetchOrder order, List<Piece> pieces, ApiSource source) {
            this.id = id;
            this.order = order;
            this.wanted = Math.multiplyExact(pieces.size(), source.requestsOfPiece());
            this.requests = pieces.stream()
                    .flatMap(piece -> source.requests(piece).stream())
                    .iterator();
        }
    }

    /** Goes on with the oldest order; false if there is none. */
    boolean goOn() throws IOException, InterruptedException {
        Current order = current == null ? next() : current;
        current = order;
        if (order == null) {
            return false;
        }
        Instant end = SteadyTime.now().plus(AT_ONCE);
        boolean stopped = false;
        while (!stopped && order.requests.hasNext() && SteadyTime.now().isBefore(end)) {
            ApiRequest request = order.requests.next();
            if (api.ask(request, order.order.at())) {
                order.answered++;
                order.refusedLast = 0;
            } else {
                order.problem = api.problem(request);
                order.refused++;
                order.refusedLast++;
                stopped = order.refusedLast == MOST_REFUSED;
            }
        }
        boolean done = stopped || !order.requests.hasNext();
        if (done) {
            answers.handOver();
        }
        FetchProgress progress = new FetchProgress(order.wanted, order.answered, order.refused, order.problem, done);
        hdfs.replace(Layout.fetchProgress(dataset, order.id), Json.bytes(progress));
        if (done) {
            LOG.info("{}: fetched {} to {}: {}", dataset, order.order.from(), order.order.to(), progress);
            hdfs.delete(Layout.fetchOrders(dataset) + "/" + order.id + JSON);
            current = null;
        }
        return true;
    }

    private boolean isTooLong(FetchOrder order) {
        long days = ChronoUnit.DAYS.between(order.from(), order.to()) + 1;
        long pieces =
                source.period().map(period -> days / period.leastDays() + 2).orElse(1L);
        return days > MOST_DAYS || answers.size() + pieces * source.requestsOfPiece() > MOST_REQUESTS;
    }

    private @Nullable Current next() throws IOException, InterruptedException {
        if (SteadyTime.now().isBefore(nextLook)) {
            return null;
        }
        nextLook = SteadyTime.now().plus(BETWEEN_LOOKS);
        String oldest = "";
        Optional<FetchOrder> order = Optional.empty();
        for (WebHdfs.Entry entry : hdfs.list(Layout.fetchOrders(dataset))) {
            Optional<FetchOrder> one = entry.name().matches("[0-9a-f]{16}\\.json")
                    ? hdfs.bytes(Layout.fetchOrders(dataset) + "/" + entry.name())
                            .map(json -> Json.read(json, FetchOrder.class))
                    : Optional.empty();
            if (one.isPresent()
                    && (order.isEmpty() || one.get().at().isBefore(order.get().at()))) {
                order = one;
                oldest = entry.name().replace(JSON, "");
            }
        }
        if (order.isPresent() && isTooLong(order.get())) {
            String why = "with it there would be more than " + MOST_REQUESTS
                    + " answers; ask for fewer days, or declare a longer landfall.period";
            hdfs.replace(Layout.fetchProgress(dataset, oldest), Json.bytes(new FetchProgress(1, 0, 1, why, true)));
            hdfs.delete(Layout.fetchOrders(dataset) + "/" + oldest + JSON);
            return null;
        }
        return order.isEmpty()
                ? null
                : new Current(
                        oldest,
                        order.get(),
                        source.pieces(order.get().from(), order.get().to(), clock.instant()),
                        source);
    }
}
