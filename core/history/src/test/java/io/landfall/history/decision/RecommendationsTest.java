package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecommendationsTest {
    @TempDir
    private Path root;

    @Test
    void leavingOutIsRecommendedIfTheRowsCountElsewhere() throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "series: additions");
        data.put("all.csv", "1,10", "2,20", "3,30");

        assertThat(data.doubt(data.put("part.csv", "1,10", "2,20")).recommendation())
                .contains(Answer.REFUSE);
    }

    @Test
    void nothingIsRecommendedIfLeavingOutLosesMostRows() throws Exception {
        SmallDataset data =
                new SmallDataset(root, "id,amount", "series: overlapping", "senders: [{name: East}, {name: West}]");
        data.put("East/a.csv", "1,10", "2,20");
        String west = data.put("West/a.csv", "2,25", "7,70", "8,80");

        assertThat(data.doubt(west).question().recommendsNone()).isTrue();
    }

    @Test
    void aShorterEditIsRecommendedUnlessMostRowsGo() throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "series: additions");
        data.put("a.csv", "1,10", "2,20", "3,30");

        assertThat(data.doubt(data.put("a.csv", "1,10", "2,20")).recommendation())
                .contains(Answer.REPLACE);
        assertThat(data.doubt(data.put("a.csv", "1,10")).recommendation()).isEmpty();
    }
}
