package io.landfall.local.mount;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UploadGuardTest {
    private static final String MAY = "inbox/may.csv";

    private FakeCloud cloud;
    private KeptCopies kept;
    private UploadGuard guard;

    @BeforeEach
    void writeAFile(@TempDir Path cache) throws Exception {
        cloud = new FakeCloud(cache);
        kept = new KeptCopies(cache.resolve("kept"));
        guard = new UploadGuard(cloud.uploads, cloud, kept);
        cloud.pending(MAY, "ours");
        assertSafe(1);
    }

    private void assertSafe(int checks) throws Exception {
        for (int i = 0; i < checks; i++) {
            assertThat(guard.check()).isEmpty();
        }
    }

    @Test
    void makesNoRequestForAQuickUploadOrATemporaryFile() throws Exception {
        cloud.cache(MAY, "ours", FakeCloud.note(4, false));
        cloud.pending("inbox/.upload-1.part", "ours");
        assertSafe(3);
        assertThat(cloud.requests).isZero();
    }

    @Test
    void endsTheMountWhenAnUploadWaitsInAnOutage() throws Exception {
        cloud.isAway = true;
        assertThat(guard.check().orElseThrow()).contains(MAY, "refused");
    }

    @ParameterizedTest
    @CsvSource({"mine, 60, 1", "mine, -60, 1", "longer, 60, 0"})
    void endsTheMountWhenAnotherFileGetsTheName(String text, int second, int checksToSettle) throws Exception {
        assertSafe(1);
        cloud.put(MAY, text, second);
        assertSafe(checksToSettle);
        assertThat(guard.check().orElseThrow()).contains(MAY, "changed in the cloud");
    }

    @Test
    void letsASlowUploadReplaceTheVersionBeforeButNotAnEditOfIt() throws Exception {
        cloud.put(MAY, "before", -60);
        assertSafe(3);
        cloud.put(MAY, "edited", 5);
        assertThat(guard.check()).isPresent();
    }

    @Test
    void recognisesItsOwnUploadAsItGrows() throws Exception {
        for (int bytes = 0; bytes <= 4; bytes++) {
            cloud.put(MAY, "ours".substring(0, bytes), bytes);
            assertSafe(3);
        }
        assertThat(kept.list()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sum\r\n100", "sum\r\n100\r\n"})
    void keepsACloudFileThatOnlyLacksTheLastRows(String theirs) throws Exception {
        cloud.pending(MAY, "sum\r\n100\r\n200\r\n");
        cloud.put(MAY, theirs, 60);
        assertSafe(4);
        assertThat(kept.folder().resolve("replaced/2026-05-31T120100Z/" + MAY))
                .content()
                .isEqualTo(theirs);
    }

    @Test
    void listsAFolderOnceAndLessOftenWhileTheCloudStaysFull() throws Exception {
        cloud.pending("inbox/june.csv", "ours");
        assertSafe(40);
        cloud.requests = 0;
        assertSafe(50);
        assertThat(cloud.requests).isEqualTo(10);
    }
}
