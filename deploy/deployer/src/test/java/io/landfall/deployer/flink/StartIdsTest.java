package io.landfall.deployer.flink;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.deployer.hdfs.FakeWebHdfs;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StartIdsTest {
    /** The fake server's files are from 1970. */
    private static final Instant WRITTEN = Instant.EPOCH;

    private final FakeWebHdfs hdfs = new FakeWebHdfs();
    private final StartIds ids = new StartIds(hdfs.client());

    StartIdsTest() throws IOException {}

    @AfterEach
    void close() {
        hdfs.close();
    }

    @Test
    void anotherProcessRepeatsTheIdOfAnUnansweredStart() throws Exception {
        String first = ids.next(List.of(), WRITTEN);

        assertThat(new StartIds(hdfs.client()).next(List.of("other"), WRITTEN.plusSeconds(170)))
                .isEqualTo(first);
    }

    @Test
    void takesANewIdAfterAnAnswer() throws Exception {
        String first = ids.next(List.of(), WRITTEN);
        ids.forget(first);

        assertThat(ids.next(List.of(), WRITTEN)).isNotEqualTo(first);
    }

    @Test
    void takesANewIdWhenTheJobHasRunAndEnded() throws Exception {
        String first = ids.next(List.of(), WRITTEN);

        assertThat(ids.next(List.of(first), WRITTEN)).isNotEqualTo(first);
    }

    @Test
    void givesUpAnIdThatLedToNoJob() throws Exception {
        String first = ids.next(List.of(), WRITTEN);

        String second = ids.next(List.of(), WRITTEN.plusSeconds(190));

        assertThat(second).isNotEqualTo(first);
        assertThat(hdfs.client().list(StartIds.FOLDER))
                .extracting(WebHdfs.Entry::name)
                .containsExactly(second);
    }
}
