package io.landfall.rows.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.rows.sql.SqlSlots.Slot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SqlSlotsTest {
    private final SqlSlots slots = new SqlSlots();

    @Test
    void preemptsTheLaterOfTwoSlowOnesWhileNewWorkWaits() {
        Slot first = slots.request(false);
        Slot second = slots.request(false);
        Slot third = slots.request(false);
        assertThat(List.of(first, second))
                .allMatch(Slot::isGranted)
                .noneMatch(slot -> slot.isPreempted(Duration.ofSeconds(9)));
        assertThat(third.isGranted()).isFalse();

        assertThat(List.of(first, second))
                .filteredOn(slot -> slot.isPreempted(Duration.ofSeconds(11)))
                .containsExactly(second);

        second.close();
        Slot again = slots.request(true);
        assertThat(List.of(first, third))
                .allMatch(Slot::isGranted)
                .noneMatch(slot -> slot.isPreempted(Duration.ofSeconds(500)));
        first.close();
        assertThat(again.isGranted()).isTrue();
    }

    @Test
    void repeatedWorkTakesOneSlotAndKeepsIt() {
        Slot repeated = slots.request(true);
        Slot behind = slots.request(true);
        Slot fresh = slots.request(false);
        Slot last = slots.request(false);
        List<Slot> all = List.of(repeated, behind, fresh, last);

        assertThat(all).filteredOn(Slot::isGranted).containsExactly(repeated, fresh);
        assertThat(all)
                .filteredOn(slot -> slot.isPreempted(Duration.ofSeconds(11)))
                .containsExactly(fresh);
        repeated.close();
        assertThat(all).filteredOn(Slot::isGranted).containsExactly(behind, fresh);
    }
}
