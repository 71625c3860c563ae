package io.landfall.bot.notice.mount;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.TestDatabase;
import io.landfall.bot.notice.mount.Mounts.Mount;
import io.landfall.bot.state.database.Database;
import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.message.Message;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountsTest {
    @Test
    void knowsOnlyTheInboxThatWasReportedLast(@TempDir Path folder) {
        Mounts mounts = new Mounts();
        Instant time = Instant.EPOCH;
        try (Database database = TestDatabase.connect(folder)) {
            for (String path : List.of("/mnt/a", "/mnt/b", "/mnt/a")) {
                time = time.plusSeconds(1);
                Mount reported = new Mount(path, MountState.LIVE, Message.text(""), time);
                database.change(transaction -> mounts.keep(transaction, reported));

                assertThat(database.inTransaction(mounts::current).map(Mount::path))
                        .contains(path);
            }
        }
    }
}
