package io.landfall.local.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecoverCacheTest {
    private static final String MAY = "inbox/may.csv";
    private static final String CACHED = "cloud/landfall/inbox/may.csv";

    private FakeCloud cloud;
    private KeptCopies kept;

    @BeforeEach
    void describe(@TempDir Path folder) {
        cloud = new FakeCloud(folder.resolve("cache"));
        kept = new KeptCopies(folder.resolve("kept"));
    }

    /** Returns all kept copies, as {@code path=text}. */
    private List<String> recover() throws Exception {
        new RecoverCache(cloud.uploads, cloud, kept).run();
        List<String> copies = new ArrayList<>();
        for (Path copy : kept.list()) {
            copies.add(copy + "=" + Files.readString(kept.folder().resolve(copy)));
        }
        return copies;
    }

    private void assertCacheIsEmpty() throws Exception {
        assertThat(cloud.uploads.cached()).isEmpty();
        assertThat(cloud.uploads.list()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\0\0\0\0\0\0\0\0",
                "{\"Size\": 4, \"Rs\": [",
                "{\"Size\": 0, \"Rs\": null, \"Dirty\": true}",
                "{\"Size\": 9, \"Rs\": [{\"Pos\": 0, \"Size\": 9}], \"Dirty\": true}",
                "{\"Size\": 4, \"Rs\": [{\"Pos\": 0, \"Size\": 2}], \"Dirty\": true}"
            })
    void neverUploadsAFileWhoseNoteIsDamagedOrDoesNotFit(String note) throws Exception {
        cloud.cache(MAY, "ours", note);
        cloud.cache("inbox/new.csv", "part", note);
        cloud.put(MAY, "theirs", -60);

        assertThat(recover())
                .containsExactlyInAnyOrder(
                        "maybe-damaged/2026-05-31T120000Z/inbox/may.csv=ours",
                        "maybe-damaged/2026-05-31T120000Z/inbox/new.csv=part");
        assertCacheIsEmpty();
    }

    @Test
    void keepsAFileWithoutANote() throws Exception {
        cloud.pending(MAY, "ours");
        Files.delete(cloud.uploads.cache().resolve("vfsMeta").resolve(CACHED));
        assertThat(recover()).containsExactly("maybe-damaged/2026-05-31T120000Z/inbox/may.csv=ours");
    }

    @ParameterizedTest
    @CsvSource({"ours, 60", "ours, 0", "'', -60"})
    void leavesTheNameToTheCloudUnlessTheUploadIsLaterAndHasBytes(String ours, int second) throws Exception {
        cloud.pending(MAY, ours);
        cloud.put(MAY, "mine", second);
        assertThat(recover()).containsExactly("not-uploaded/2026-05-31T120000Z/inbox/may.csv=" + ours);
        assertCacheIsEmpty();
    }

    @ParameterizedTest
    @CsvSource({"theirs, -60, 115900", "ou, 60, 120100"})
    void copiesAnOlderOrCutOffCloudFileOnceBeforeItIsReplaced(String theirs, int second, String time) throws Exception {
        cloud.pending(MAY, "ours");
        cloud.put(MAY, theirs, second);
        recover();
        assertThat(recover()).containsExactly("replaced/2026-05-31T" + time + "Z/inbox/may.csv=" + theirs);
        assertThat(cloud.uploads.list()).containsExactly(CACHED);
    }

    @Test
    void keepsNoCopyWhereNothingCanBeLost() throws Exception {
        cloud.pending(MAY, "ours");
        cloud.cache("inbox/same.csv", "same", "");
        cloud.put("inbox/same.csv", "same", 60);
        cloud.cache("inbox/.upload-1.part", "ou", "");
        cloud.pending("outbox/.published.json", "new");
        cloud.put("outbox/.published.json", "old", 0);

        assertThat(recover()).isEmpty();
        assertThat(cloud.uploads.list()).containsExactly(CACHED, "cloud/landfall/outbox/.published.json");
    }

    @Test
    void dropsCopiesOfUploadedFilesWithoutARequest() throws Exception {
        cloud.cache(MAY, "ou", FakeCloud.note(4, false));
        assertThat(recover()).isEmpty();
        assertCacheIsEmpty();
        assertThat(cloud.requests).isZero();
    }

    @Test
    void preventsTheMountWhileUploadsWaitAndTheCloudIsAway() throws Exception {
        cloud.pending(MAY, "ours");
        cloud.isAway = true;
        assertThatIOException().isThrownBy(this::recover).withMessageContaining("until the cloud answers");

        cloud.isAway = false;
        assertThat(recover()).isEmpty();
        assertThat(cloud.uploads.list()).containsExactly(CACHED);
    }

    @Test
    void oneFailedListingCostsNoUpload() throws Exception {
        cloud.pending(MAY, "ours");
        cloud.failingRequest = 2;
        assertThat(recover()).isEmpty();
        assertThat(cloud.uploads.list()).containsExactly(CACHED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"inbox/.archive/may.csv", "incoming/.archive/may.csv", ".archive/may.csv"})
    void keepsAnArchivedFileWhoseNoteIsLost(String path) throws Exception {
        cloud.cache(path, "ours", "");
        assertThat(recover()).containsExactly("maybe-damaged/2026-05-31T120000Z/" + path + "=ours");
    }

    @Test
    void doesNotReplaceAFileThatItCannotCopy() throws Exception {
        cloud.pending(MAY, "ours");
        cloud.put(MAY, "theirs", -60);
        cloud.refusesDownloads = true;
        assertThat(recover()).containsExactly("not-uploaded/2026-05-31T120000Z/inbox/may.csv=ours");
        assertCacheIsEmpty();
    }

    @Test
    void keepsWhatWasWrittenForAnotherRemote() throws Exception {
        cloud.pending(MAY, "ours");
        cloud.root = Path.of("other/landfall");
        assertThat(recover()).containsExactly("not-uploaded/2026-05-31T120000Z/" + CACHED + "=ours");
    }

    @Test
    void neverOverwritesAKeptCopy() throws Exception {
        cloud.cache(MAY, "one", "");
        recover();
        cloud.cache(MAY, "two", "");
        assertThat(recover())
                .containsExactlyInAnyOrder(
                        "maybe-damaged/2026-05-31T120000Z/inbox/may.csv=one",
                        "maybe-damaged/2026-05-31T120000Z-2/inbox/may.csv=two");
    }
}
