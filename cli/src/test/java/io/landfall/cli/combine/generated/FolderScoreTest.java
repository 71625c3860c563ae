package io.landfall.cli.combine.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.cli.combine.generated.FolderHabit.Look;
import io.landfall.cli.combine.generated.FolderScore.Outcome;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class FolderScoreTest {
    private static final GeneratedFolder SALES = folder(plan -> plan.story == Story.LISTS && plan.look() == Look.CLEAN);
    private static final String FIRST = SALES.files.firstKey();

    @Test
    void theTrueTableIsRightWithExitCodeZeroOnly() {
        assertThat(new Output(SALES, "").outcome()).isEqualTo(Outcome.RIGHT);
        assertThat(new Output(SALES, "").answered().outcome()).isEqualTo(Outcome.RIGHT);
        assertThat(new Output(SALES, "").open("Which?").outcome()).isEqualTo(Outcome.FLAGGED);
    }

    @Test
    void aFlagCountsOnlyIfItPointsAtTheFault() {
        String other = SALES.files.lastKey();

        assertThat(new Output(SALES, FIRST).outcome()).isEqualTo(Outcome.SILENT);
        assertThat(new Output(SALES, FIRST).warned(other).outcome()).isEqualTo(Outcome.SILENT);
        assertThat(new Output(SALES, FIRST).open("Is " + other + " new?").outcome())
                .isEqualTo(Outcome.SILENT);
        assertThat(new Output(SALES, FIRST).warned(FIRST).outcome()).isEqualTo(Outcome.FLAGGED);
        assertThat(new Output(SALES, FIRST).open("How do the files relate?").outcome())
                .isEqualTo(Outcome.FLAGGED);
    }

    @Test
    void aWrongResultAfterARecommendedAnswerIsMisadvisedDespiteAWarning() {
        assertThat(new Output(SALES, FIRST).answered().warned(FIRST).outcome()).isEqualTo(Outcome.MISADVISED);
    }

    @Test
    void snapshotsThatAreAddedUpAreWrong() {
        GeneratedFolder stock =
                folder(plan -> plan.story == Story.STOCK && plan.look() == Look.CLEAN && plan.periods > 1);

        assertThat(new Output(stock, "").outcome()).isEqualTo(Outcome.SILENT);
    }

    @Test
    void anAmbiguousFolderNeedsAQuestion() {
        GeneratedFolder sales =
                folder(plan -> plan.has(FolderHabit.NEUTRAL_WORDS) && !plan.has(FolderHabit.VALUES_ARE_BALANCES));
        GeneratedFolder balances = folder(plan -> plan.has(FolderHabit.VALUES_ARE_BALANCES));

        assertThat(new Output(sales, "").outcome()).isEqualTo(Outcome.GUESSED);
        assertThat(new Output(balances, "").outcome()).isEqualTo(Outcome.SILENT);
        assertThat(new Output(balances, "").answered().outcome()).isEqualTo(Outcome.MISADVISED);
        assertThat(new Output(balances, "").open("Which?").outcome()).isEqualTo(Outcome.RIGHT);
    }

    private static GeneratedFolder folder(Predicate<FolderPlan> condition) {
        return FolderGeneratorTest.FOLDERS.stream()
                .filter(folder -> condition.test(folder.plan)
                        && !folder.plan.has(FolderHabit.SECOND_FIGURE)
                        && !folder.plan.has(FolderHabit.EXACT_COPY))
                .findFirst()
                .orElseThrow();
    }

    /** The output of a program that adds up all rows of all files but one. */
    private static final class Output {
        private final GeneratedFolder folder;
        private final ObjectNode json = JsonNodeFactory.instance.objectNode();
        private final StringBuilder table = new StringBuilder("Figure,Day,Product,_file,_line\n");
        private int exitCode;

        Output(GeneratedFolder folder, String leftOut) {
            this.folder = folder;
            Map<String, BigDecimal> months = new TreeMap<>();
            folder.files.forEach((path, file) -> {
                List<Entry> rows =
                        path.equals(leftOut) ? List.of() : file.delivery().entries();
                for (Entry row : rows) {
                    BigDecimal figure = row.figure(folder.plan.story.figure());
                    String product = file.sheet().rows().get(rows.indexOf(row)).text(Field.PRODUCT);
                    table.append(figure + "," + row.date() + ",\"" + product + "\"," + path + ","
                            + (file.firstLine() + rows.indexOf(row)) + "\n");
                    months.merge(YearMonth.from(row.date()).toString(), figure, BigDecimal::add);
                }
            });
            ObjectNode column = json.withArray("columns").addObject();
            column.put(
                    "total",
                    months.values().stream()
                            .reduce(BigDecimal.ZERO, BigDecimal::add)
                            .toPlainString());
            ObjectNode byMonth = column.putObject("months");
            months.forEach((month, sum) -> byMonth.put(month, sum.toPlainString()));
        }

        Output answered() {
            json.withArray("questions").add("Which?");
            json.withArray("answers").add("This");
            return this;
        }

        Output open(String question) {
            json.withArray("questions").add(question);
            json.withArray("answers").addNull();
            exitCode = 3;
            return this;
        }

        Output warned(String path) {
            json.withArray("warnings").add(path + ": it is odd");
            return this;
        }

        Outcome outcome() {
            return FolderScore.of(folder, new Combined(exitCode, json, table.toString(), ""))
                    .outcome();
        }
    }
}
