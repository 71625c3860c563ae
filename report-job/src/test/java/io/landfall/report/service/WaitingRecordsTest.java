package io.landfall.report.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.report.service.WaitingRecords.Waiting;
import io.landfall.totals.report.PeriodCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class WaitingRecordsTest {
    private static final TopicPartition COMMANDS = new TopicPartition(EventType.COMMAND.topic(), 0);
    private static final String MARCH = PeriodCommands.PREFIX + "march-";
    private static final String APRIL = PeriodCommands.PREFIX + "april-";
    private static final String CLOSED = MARCH + PeriodCommands.CLOSED;

    @Test
    void peopleGoFirstThenClosingsAndOnlyTheNewestReportOfAnOpenPeriodIsMade() {
        assertThat(served(APRIL + 1, MARCH + 1, APRIL + 2, CLOSED + 1, CLOSED + 2, "web-1"))
                .containsExactly("web-1", MARCH + "1-result", CLOSED + 1, CLOSED + 2, APRIL + "1-result", APRIL + 2);
    }

    @Test
    void aCommandDoesNotGiveWayToItsOwnCopy() {
        assertThat(served(MARCH + 1, MARCH + 1)).containsExactly(MARCH + 1, MARCH + 1);
    }

    /** Also checks that offsets are committed in their order, so that a restart skips nothing. */
    private static List<String> served(String... ids) {
        WaitingRecords waiting = new WaitingRecords();
        for (int offset = 0; offset < ids.length; offset++) {
            waiting.add(new Waiting(COMMANDS, offset, Optional.of(SampleEvents.command(ids[offset], Map.of()))));
        }
        List<String> served = new ArrayList<>();
        long committed = 0;
        while (!waiting.isEmpty()) {
            Waiting next = waiting.next();
            waiting.toServe(next).map(StageEvent::id).ifPresent(served::add);
            if (waiting.isOldest(next)) {
                assertThat(next.offset()).isEqualTo(committed++);
                waiting.remove(next);
            } else {
                waiting.markServed(next);
            }
        }
        return served;
    }
}
