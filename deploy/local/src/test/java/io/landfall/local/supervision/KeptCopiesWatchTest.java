package io.landfall.local.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.local.mount.KeptCopies;
import io.landfall.local.system.AlarmFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptCopiesWatchTest {
    @Test
    void reportsEachNewCopyOnceUntilAllAreRemoved(@TempDir Path folder) throws Exception {
        AlarmFiles files = new AlarmFiles(folder.resolve("alarms"));
        List<String> log = new ArrayList<>();
        Alarms alarms = new Alarms(files, log::add);
        KeptCopiesWatch watch =
                new KeptCopiesWatch(new KeptCopies(folder.resolve("kept")), "kept:one", "one:/var/kept", alarms);
        watch.check();
        assertThat(log).isEmpty();

        Path inbox = Files.createDirectories(folder.resolve("kept/replaced/inbox"));
        for (String name : List.of("may.csv", "june.csv")) {
            Files.createFile(inbox.resolve(name));
            watch.check();
            watch.check();
        }
        assertThat(log).hasSize(2);
        List<ServiceChanged> sent = new ArrayList<>();
        alarms.publishNext(event -> sent.add((ServiceChanged) event.data()));
        alarms.publishNext(event -> sent.add((ServiceChanged) event.data()));
        ServiceChanged first = sent.get(0);
        assertThat(first.detail()).contains("1 file in one:/var/kept");
        assertThat(sent.get(1).differsFrom(first.state(), first.detail())).isTrue();

        Files.delete(inbox.resolve("may.csv"));
        watch.check();
        assertThat(files.read().get("kept:one")).contains("one:/var/kept");
        Files.delete(inbox.resolve("june.csv"));
        watch.check();
        assertThat(files.read()).containsEntry("kept:one", "");
    }
}
