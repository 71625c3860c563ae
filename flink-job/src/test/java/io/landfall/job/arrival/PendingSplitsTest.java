package io.landfall.job.arrival;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.message.Message;
import io.landfall.job.arrival.ArrivalNotice.MountSeen;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PendingSplitsTest {
    private final FakeContext context = new FakeContext();
    private final PendingSplits<InboxSplit> pending = new PendingSplits<>(
            context,
            split -> split.id().startsWith("sales") ? "sales" : "runs",
            split -> split.id().substring(0, split.id().indexOf('-')),
            1);

    @Test
    void aFileInThousandsOfSplitsTakesTurnsWithWhatCameAfterIt() {
        pending.add(splits("zip", 10_000));
        pending.add(splits("ordinary", 2));
        pending.add(splits("another", 1));
        context.register(0);

        for (int i = 0; i < 8; i++) {
            pending.request(0);
        }

        assertThat(context.assigned)
                .extracting(InboxSplit::id)
                .containsExactly("zip-0", "ordinary-0", "zip-1", "ordinary-1", "zip-2", "another-0", "zip-3", "zip-4");
        assertThat(pending.size())
                .isEqualTo(10_003 - 8)
                .isEqualTo(pending.snapshot().size());
    }

    @Test
    void aDatasetDoesNotWaitForTheBacklogOfAnother() {
        IntStream.range(0, 100).forEach(run -> pending.add(splits("run" + run, 1)));
        pending.add(splits("sales", 2));
        context.register(0);

        IntStream.range(0, 6).forEach(any -> pending.request(0));

        assertThat(context.assigned)
                .extracting(InboxSplit::id)
                .containsExactly("run0-0", "sales-0", "run1-0", "sales-1", "run2-0", "run3-0");
    }

    @Test
    void whatAFailedReaderHadComesFirst() {
        pending.add(splits("zip", 100));
        pending.add(splits("ordinary", 2));
        context.register(0);
        pending.request(0);
        InboxSplit lost = context.assigned.remove();

        pending.addBack(List.of(lost), 0);
        pending.request(0);

        assertThat(context.assigned).containsExactly(lost);
    }

    private static List<InboxSplit> splits(String file, int count) {
        return IntStream.range(0, count)
                .mapToObj(i ->
                        new InboxSplit(file + "-" + i, new MountSeen(MountState.LIVE, Message.NONE, Instant.EPOCH)))
                .toList();
    }
}
