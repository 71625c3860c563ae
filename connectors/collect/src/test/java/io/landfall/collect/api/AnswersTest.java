package io.landfall.collect.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.collect.CollectorFixture;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.source.ApiRequest;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AnswersTest extends CollectorFixture {
    private static final byte[] ROWS = {'[', ']'};
    private static final LocalDate DAY = LocalDate.of(2026, 1, 1);

    private static ApiRequest request(int day, boolean complete) {
        return new ApiRequest("api:" + day, DAY.plusDays(day), complete, "/" + day, Map.of());
    }

    private Answers answers(String time) throws Exception {
        return Answers.read(hdfs, dataset, true, job, Instant.EPOCH, at("2026-06-01T" + time));
    }

    @Test
    void announcesAListAgainThatTheJobHasNotLanded() throws Exception {
        Answers answers = answers("10:00");
        answers.keep(request(0, true), ROWS);
        answers.handOver();
        nextList();

        answers("10:01");

        assertThat(land(1)).containsExactly("api:0=[]");
    }

    @Test
    void dropsAnUnlistedAnswerToAnEarlierContract() throws Exception {
        answers("10:00").keep(request(0, true), ROWS);
        assertThat(names(Layout.collected(dataset))).hasSize(1);
        Clock later = at("2026-06-01T11:00");

        Answers.read(hdfs, dataset, true, job, later.instant(), later);

        assertThat(names(Layout.collected(dataset))).isEmpty();
    }

    @Test
    void forgetsNoAnswerWhenItsListsAreJoined() throws Exception {
        Answers first = answers("10:00");
        first.keep(request(0, false), ROWS);
        first.handOver();
        land(1);
        Answers second = answers("11:00");
        second.keep(request(0, false), ROWS);
        for (int day = 1; day <= 100; day++) {
            second.keep(request(day, true), ROWS);
            second.handOver();
            land(1);
        }

        assertThat(names(Layout.collectedLists(dataset))).hasSize(2);
        assertThat(answers("12:00").size()).isEqualTo(101);
        assertThat(answers("12:00").firstOpenDay()).contains(DAY);
    }
}
