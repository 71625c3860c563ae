package io.landfall.collect.api;

import io.landfall.collect.handover.Obstacle;
import io.landfall.collect.handover.ObstacleException;
import io.landfall.collect.http.ApiAnswer;
import io.landfall.collect.http.ApiAnswer.Content;
import io.landfall.collect.http.ApiAnswer.Later;
import io.landfall.collect.http.ApiAnswer.Refused;
import io.landfall.collect.http.ApiClient;
import io.landfall.collect.paging.FollowPages;
import io.landfall.contract.message.Message;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.contract.source.ApiRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the API of a dataset, patiently. */
final class AskApi {
    private static final Logger LOG = LoggerFactory.getLogger(AskApi.class);
    private static final int MOST_TRIES = 10;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private final ApiClient client;
    private final boolean json;
    private final FollowPages pages;
    private final Answers answers;
    private final Obstacle obstacle;

    /** Why requests have no answer, by their names. An answer to another request does not end that. */
    private final Map<String, Message> unanswered = new LinkedHashMap<>();

    /**
     * Asks for a dataset.
     *
     * @param json whether its answers must be JSON
     */
    AskApi(ApiClient client, boolean json, FollowPages pages, Answers answers, Obstacle obstacle) {
        this.client = client;
        this.json = json;
        this.pages = pages;
        this.answers = answers;
        this.obstacle = obstacle;
    }

    /**
     * Sees to it that the answer to a request is there.
     *
     * @param since an incomplete answer must be as new as this
     * @return whether it is
     */
    boolean ask(ApiRequest request, Instant since) throws IOException, InterruptedException {
        answers.recover(request);
        if (answers.has(request, since)) {
            return true;
        }
        try {
            answers.keep(request, pages.answer(request, this::page));
            unanswered.remove(request.name());
        } catch (ObstacleException e) {
            LOG.warn("{} has no answer: {}", request.name(), e.getMessage());
            unanswered.put(request.name(), e.coded());
        }
        updateNote();
        return !unanswered.containsKey(request.name());
    }

    private Content page(ApiRequest request) throws IOException, InterruptedException {
        Duration pause = FIRST_PAUSE;
        for (int tries = 1; ; tries++) {
            if (Thread.interrupted()) {
                throw new InterruptedException("stopped between two requests");
            }
            ApiAnswer answer = client.get(request, json);
            if (answer instanceof Content content) {
                return content;
            }
            if (answer instanceof Refused refused) {
                throw new ObstacleException(refused.why());
            }
            Later later = (Later) answer;
            LOG.info("{} has no answer yet: {}", request.name(), later.why());
            Duration wait = later.pause().compareTo(pause) > 0 ? later.pause() : pause;
            if (tries == MOST_TRIES || wait.compareTo(LONGEST_PAUSE) > 0) {
                unanswered.put(request.name(), later.why());
                updateNote();
            }
            if (wait.compareTo(FIRST_PAUSE) > 0) {
                answers.handOver();
            }
            rest(wait);
            if (tries == MOST_TRIES) {
                throw new ObstacleException(later.why());
            }
            pause = pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : LONGEST_PAUSE;
        }
    }

    /** Waits, and lets people know why. */
    private void rest(Duration wait) throws IOException, InterruptedException {
        Instant end = SteadyTime.now().plus(wait);
        for (Duration left = wait; left.toMillis() > 0; left = Duration.between(SteadyTime.now(), end)) {
            obstacle.note();
            Thread.sleep(Math.min(left.toMillis(), LONGEST_PAUSE.toMillis() / 2));
        }
    }

    /** Stops reporting all other requests, which are not repeated. */
    void reportOnly(Set<String> names) throws IOException, InterruptedException {
        unanswered.keySet().retainAll(names);
        updateNote();
    }

    private void updateNote() throws IOException, InterruptedException {
        if (unanswered.isEmpty()) {
            obstacle.passed();
        } else {
            obstacle.met(unanswered.values().iterator().next());
        }
    }

    /** Why a request had no answer; empty if it had one. */
    String problem(ApiRequest request) {
        return unanswered.getOrDefault(request.name(), Message.NONE).english();
    }
}
