package io.landfall.bot.state.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.bot.TestClock;
import io.landfall.bot.TestDatabase;
import io.landfall.bot.TestEvents;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.contract.event.StageEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TakeEventsTest {
    private static final StageEvent EVENT = TestEvents.arrived(TestEvents.file("a.csv"));

    @TempDir
    private Path folder;

    private final TestClock clock = new TestClock();
    private final List<String> reacted = new ArrayList<>();
    private Database database;

    @BeforeEach
    void open() {
        database = TestDatabase.connect(folder);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void reactsToAnEventOnceEvenAfterARestart() {
        taking((transaction, event) -> reacted.add(event.id())).take(EVENT);
        close();
        open();
        taking((transaction, event) -> reacted.add(event.id())).take(EVENT);

        assertThat(reacted).containsExactly(EVENT.id());
    }

    @Test
    void takesAnEventAgainWhenTheDatabaseFailedInTheMiddle() {
        assertThatThrownBy(() -> taking((transaction, event) -> transaction.update("update nothing set x = 1"))
                        .take(EVENT))
                .isInstanceOf(DatabaseException.class);

        taking((transaction, event) -> reacted.add(event.id())).take(EVENT);
        assertThat(reacted).containsExactly(EVENT.id());
    }

    @Test
    void setsAsideAnEventThatAReactionCanNotTakeAndKeepsNothingOfIt() {
        TakeEvents take = taking((transaction, event) -> {
            transaction.update("insert into refused_user (user_id, refused_at) values (?, ?)", 1L, event.time());
            throw new IllegalStateException("a defect");
        });
        take.take(EVENT);
        take.take(EVENT);

        assertThat(TestDatabase.number(database, "select count(*) from refused_user"))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"insert into last_seen values ('a', null)", "insert into closed_chat values (1, 1 / 0, null)"})
    void setsAsideAnEventWhoseDataTheDatabaseRefuses(String refused) {
        TakeEvents take = taking((transaction, event) -> {
            if (event.equals(EVENT)) {
                transaction.update(refused);
            }
            reacted.add(event.id());
        });
        StageEvent next = TestEvents.arrived(TestEvents.file("b.csv"));

        take.take(EVENT);
        take.take(next);

        assertThat(reacted).containsExactly(next.id());
    }

    @Test
    void takesTheSameReportForEachCommandThatAskedForIt() {
        TakeEvents take = taking((transaction, event) -> reacted.add(event.id()));
        take.take(TestEvents.ready(Optional.empty(), List.of(), Optional.of("telegram-1")));
        take.take(TestEvents.ready(Optional.empty(), List.of(), Optional.of("telegram-2")));
        take.take(TestEvents.ready(Optional.empty(), List.of(), Optional.of("telegram-2")));

        assertThat(reacted).hasSize(2);
    }

    @Test
    void passesOverEventsWhoseIdsAreTooLongToKeep() {
        StageEvent endless = new StageEvent(
                "x".repeat(1000), EVENT.key(), EVENT.source(), EVENT.time(), EVENT.sequence(), EVENT.data());
        taking((transaction, event) -> reacted.add(event.id())).take(endless);

        assertThat(reacted).isEmpty();
    }

    @Test
    void forgetsEventsThatAreNoNewsAnyMore() {
        TakeEvents take = taking((transaction, event) -> reacted.add(event.id()));
        take.take(EVENT);
        clock.pass(Duration.ofDays(31));
        take.forgetOld();
        assertThat(TestDatabase.number(database, "select count(*) from seen_event"))
                .isEqualTo(1);

        clock.pass(Duration.ofDays(2));
        take.forgetOld();
        assertThat(TestDatabase.number(database, "select count(*) from seen_event"))
                .isZero();
    }

    private TakeEvents taking(EventReaction reaction) {
        return new TakeEvents(database, new LastSeen(), List.of(reaction), clock);
    }
}
