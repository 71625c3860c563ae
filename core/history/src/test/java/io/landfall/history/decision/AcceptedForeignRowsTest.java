package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Doubt.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accepting a row of another sender does not keep a version from being the edit of an overwritten one. */
class AcceptedForeignRowsTest {
    @Test
    void anEditWithAnAcceptedForeignRowDoesNotBringBackWhatItEdits(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(
                root, "id,amount", "reading: ask", "publish: {sameKey: last}", "senders: [{name: A}, {name: B}]");
        data.put("A/a.csv", "7,7", "8,8");
        data.put("B/b.csv", "0,0", "1,1", "2,2", "3,3");
        data.put("B/b.csv", "4,4");
        String edit = data.put("B/b.csv", "1,1", "2,2", "3,30", "7,70");
        assertThat(data.doubt(edit).topic()).isEqualTo(Doubt.Topic.FOREIGN);
        data.answer(edit, Answer.STORE);

        data.answer(data.put("B/b.csv", "9,9"), Answer.ADD);

        assertThat(data.counting()).containsExactly("1,1", "2,2", "3,30", "4,4", "7,70", "8,8", "9,9");
    }
}
