package io.landfall.job.arrival.pace;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.cloud.Announcements;
import io.landfall.job.arrival.FakeInbox;
import io.landfall.job.arrival.FolderRulesBuilder;
import io.landfall.job.arrival.InboxWatchDriver;
import io.landfall.job.arrival.folder.FileKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An inbox with 32 folders, scanned every second. Files settle in 10 s, and a round is due every 102 s. */
class CloudPaceTest {
    private final FakeInbox inbox = new FakeInbox();
    private final List<String> announced = new ArrayList<>();
    private final InboxWatchDriver watch = new InboxWatchDriver(inbox, FolderRulesBuilder.of("sales", "**.csv"))
            .paced(clock -> new CloudPace(1200, Duration.ofSeconds(10), this::takeAnnounced, clock));
    private int second;
    private int listings;

    private List<String> takeAnnounced() {
        List<String> taken = List.copyOf(announced);
        announced.clear();
        return taken;
    }

    private List<String> takenUntil(int end) {
        List<String> names = new ArrayList<>();
        while (second < end) {
            names.addAll(watch.names(second++));
        }
        return names;
    }

    private void put(String path, String content) {
        inbox.put("sales/" + path, content, Instant.EPOCH);
    }

    @BeforeEach
    void becomeQuiet() {
        for (int shop = 1; shop <= 31; shop++) {
            put("shop" + shop + "/may.csv", "1");
        }
        assertThat(takenUntil(103)).hasSize(31);
        inbox.onList = () -> listings++;
    }

    @Test
    void staysWithinItsBudgetAndTakesNothingAgain() {
        assertThat(takenUntil(103 + 3600)).isEmpty();
        assertThat(listings).isEqualTo(35 * 33);
    }

    @Test
    void takesFilesOfQuietAndNewFoldersWithinTwoMinutes() {
        put("shop7/june.csv", "1");
        put("new/deep/june.csv", "1");
        assertThat(takenUntil(103 + 120)).containsExactlyInAnyOrder("shop7/june.csv", "new/deep/june.csv");
    }

    @Test
    void listsOnlyAnAnnouncedFolderAndForgetsNoFileOfTheOthers() {
        put("shop7/2026/june.csv", "1");
        announced.add(Announcements.name("sales/shop7/2026"));

        assertThat(takenUntil(114)).containsExactly("shop7/2026/june.csv");
        assertThat(listings).isEqualTo(11 * 4);
        assertThat(watch.memory().size()).isEqualTo(32);
        assertThat(takenUntil(500)).isEmpty();
    }

    @Test
    void takesNoFileWhileItGrows() {
        while (second < 600) {
            put("shop7/june.csv", "1".repeat(second));
            assertThat(takenUntil(second + 9)).isEmpty();
        }
        assertThat(takenUntil(second + 2)).containsExactly("shop7/june.csv");
    }

    @Test
    void missesTheOldNameOfARenamedFileBeforeTheNewOneSettles() {
        inbox.remove("sales/shop7/may.csv");
        put("shop7/05.csv", "1");
        announced.add(Announcements.name("sales/shop7"));

        assertThat(takenUntil(106)).isEmpty();
        assertThat(watch.memory().get("sales", FileKey.of("shop7/may.csv"))).isZero();
        assertThat(watch.memory().size()).isEqualTo(31);
    }

    @Test
    void reportsAnOutageWithTheNextRoundAndListsEverythingAfterIt() {
        inbox.dead = true;
        assertThat(takenUntil(205)).isEmpty();
        assertThat(watch.scan(second).mount().name()).isEqualTo("DEAD");

        inbox.dead = false;
        put("shop9/june.csv", "1");
        assertThat(takenUntil(216)).containsExactly("shop9/june.csv");
    }
}
