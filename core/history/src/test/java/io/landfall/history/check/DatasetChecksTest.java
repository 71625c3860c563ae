package io.landfall.history.check;

import static io.landfall.contract.reading.Check.Kind.FOLDER_AGREES;
import static io.landfall.contract.reading.Check.Kind.NOTHING_TWICE;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.history.decision.SmallDataset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetChecksTest {
    private static final String HEADER = "day,item,amount";
    private static final List<Check> STORED = List.of(new Check(Check.Kind.OWN_TOTAL, Check.State.HOLDS));
    private static final String[] MARCH = {"2026-03-02,tea,5", "2026-03-09,rye,7", "2026-03-16,fig,9"};
    private static final String[] REPEATING = {"2026-03-16,fig,9", "2026-03-23,oat,4", "2026-03-30,tea,6"};
    private static final String[] APRIL = {"2026-04-06,oat,3", "2026-04-13,tea,8"};

    @TempDir
    private Path root;

    @Test
    void repeatedRowsFailAtTheAmberFileOnlyUntilAnAnswerExplainsThem() throws Exception {
        SmallDataset sales = new SmallDataset(root, HEADER);
        String first = sales.put("a.csv", MARCH);
        String second = sales.put("b.csv", REPEATING);

        assertThat(sales.status(second)).isEqualTo(FileStatus.AMBER);
        assertThat(check(sales, second, NOTHING_TWICE)).startsWith("fails").contains("a.csv");
        assertThat(check(sales, first, NOTHING_TWICE)).startsWith("not-checked").contains("b.csv");
        assertThat(all(sales, second, STORED, List.of()).reasons()).isEmpty();

        sales.answer(second, Doubt.Answer.ADD);

        assertThat(check(sales, second, NOTHING_TWICE)).startsWith("holds").contains("an answer", "a.csv");
        assertThat(check(sales, first, NOTHING_TWICE)).isEqualTo("holds ");
    }

    @Test
    void aFileThatWaitsDoublesNothing() throws Exception {
        SmallDataset sales = new SmallDataset(root, HEADER, "series: additions");
        String first = sales.put("a.csv", MARCH);
        String second = sales.put("b.csv", REPEATING);

        assertThat(sales.status(second)).isEqualTo(FileStatus.WAITS);
        assertThat(check(sales, first, NOTHING_TWICE)).isEqualTo("holds ");
        assertThat(check(sales, first, FOLDER_AGREES)).isEqualTo("holds ");
    }

    @Test
    void rowsThatWereNotAllComparedAreNotChecked() throws Exception {
        SmallDataset strict = new SmallDataset(root.resolve("strict"), HEADER, "reading: strict");
        assertThat(check(strict, strict.put("a.csv", MARCH), NOTHING_TWICE)).startsWith("not-checked");

        SmallDataset sales = new SmallDataset(root.resolve("sales"), HEADER, "series: additions");
        String first = sales.put("a.csv", MARCH);
        assertThat(all(sales, first, List.of(), List.of()).checks())
                .allMatch(check -> check.state() == Check.State.NOT_CHECKED);
        assertThat(all(
                                sales,
                                first,
                                STORED,
                                List.of(Message.of("search.sampled").with("rows", 9)))
                        .checks())
                .anyMatch(check -> check.kind() == NOTHING_TWICE && check.state() == Check.State.NOT_CHECKED);

        sales.damage(first);
        assertThat(check(sales, sales.put("b.csv", REPEATING), NOTHING_TWICE)).startsWith("not-checked");
    }

    @Test
    void aSearchThatStopsAtItsLimitIsNoCheck() throws Exception {
        SmallDataset sales = new SmallDataset(root, HEADER, "series: additions");
        List<Check.State> states = new ArrayList<>();
        for (int till = 1; till <= 18; till++) {
            String id = sales.put("till " + till + ".csv", "2026-03-02,tea," + till, "2026-03-02,tip " + till + ",1");
            all(sales, id, STORED, sales.notes).checks().stream()
                    .filter(check -> check.kind() == NOTHING_TWICE)
                    .forEach(check -> states.add(check.state()));
        }

        assertThat(states.subList(0, 16)).containsOnly(Check.State.HOLDS);
        assertThat(states.get(17)).isEqualTo(Check.State.NOT_CHECKED);
        assertThat(sales.state.doubted()).isEmpty();
    }

    @Test
    void namesWhyContentCountsThatIsNotInTheFolder() throws Exception {
        SmallDataset sales = new SmallDataset(root, HEADER, "series: additions");
        String march = sales.put("a.csv", MARCH);
        String april = sales.put("a.csv", APRIL);
        assertThat(check(sales, march, FOLDER_AGREES)).startsWith("not-checked");

        sales.answer(april, Doubt.Answer.ADD);
        assertThat(check(sales, march, FOLDER_AGREES)).startsWith("holds").contains("earlier content");

        sales.delete("a.csv");
        assertThat(check(sales, april, FOLDER_AGREES)).startsWith("holds").contains("no longer in the folder");
    }

    @Test
    void theFolderDisagreesIfARepeatedFileHasLeftIt() throws Exception {
        SmallDataset sales = new SmallDataset(root, HEADER);
        sales.put("a.csv", MARCH);
        String second = sales.put("b.csv", REPEATING);
        assertThat(check(sales, second, FOLDER_AGREES)).startsWith("holds");

        sales.delete("a.csv");

        assertThat(check(sales, second, FOLDER_AGREES)).startsWith("fails").contains("a.csv");
    }

    private static CheckList all(SmallDataset sales, String id, List<Check> stored, List<Message> notes) {
        return new DatasetChecks(sales.state, sales.contract())
                .of(sales.state.version(id).orElseThrow(), stored, notes);
    }

    private static String check(SmallDataset sales, String id, Check.Kind kind) {
        return all(sales, id, STORED, List.of()).checks().stream()
                .filter(check -> check.kind() == kind)
                .map(check ->
                        CheckList.word(check.state()) + " " + check.detail().english())
                .findFirst()
                .orElseThrow();
    }
}
