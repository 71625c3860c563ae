package io.landfall.drafting.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.columns.HeaderTimeline;
import io.landfall.contract.internal.columns.HeaderTimeline.Period;
import io.landfall.contract.internal.columns.HeaderTimeline.Spelling;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract.Question;
import io.landfall.drafting.sample.ChosenAnswers;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.question.DraftQuestions;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposedHeadersTest {
    private static final LocalDate FIRST = LocalDate.of(2026, 1, 14);

    private final List<SourceFile> files = new ArrayList<>();
    private List<Question> asked = List.of();

    private void add(String sender, int day, String headers, String values) {
        LocalDate date = FIRST.plusDays(day);
        String text = "Day,Boat,Pier,Line,Sky," + headers + "\n" + date + ",Gull,East,Bay,clear," + values + "\n";
        files.add(Reading.file(sender + " " + date + ".csv", Reading.utf8(text)));
    }

    private Optional<HeaderTimeline> timeline(Map<String, String> matches) throws IOException {
        ChosenAnswers questions = new ChosenAnswers(List.of(), Map.of(), matches, List.of());
        ContractDraft draft =
                FolderDraft.of("Ferry", files, questions).proposals().get(0).draft();
        asked = questions.asked();
        return ProposedHeaders.timeline(draft, name -> LocalDate.EPOCH);
    }

    private Map<String, String> choose(String header, String column) throws IOException {
        return ProposedHeaders.matches(
                timeline(Map.of()).orElseThrow().spellings(),
                new ColumnChoices(List.of(new ColumnChoices.Header(header, column))));
    }

    private List<String> columns(Map<String, String> matches) throws IOException {
        return timeline(matches).orElseThrow().spellings().stream()
                .filter(Spelling::open)
                .map(each -> each.header() + "=" + each.column())
                .toList();
    }

    @Test
    void showsNothingIfAllFilesHaveTheSameHeaders() throws IOException {
        add("north", 0, "Revenue", "51");
        add("north", 1, "REVENUE", "52");

        assertThat(timeline(Map.of())).isEmpty();
    }

    @Test
    void undoesOneOfSeveralMatchesAndAsksNoMore() throws IOException {
        add("north", 0, "Skipper,Revenue", "Alder,51");
        add("north", 1, "Skipper on duty,Revenue tax", "Alder,52");
        assertThat(columns(Map.of())).contains("Skipper on duty=skipper", "Revenue tax=revenue");
        assertThat(asked).hasSize(1);

        assertThat(columns(choose("Revenue tax", "+")))
                .containsExactly(
                        "Skipper=skipper", "Revenue=revenue", "Skipper on duty=skipper", "Revenue tax=revenue_tax");
        assertThat(asked).isEmpty();
    }

    @Test
    void joinsHeadersOfTwoSendersUntilAFileHasBoth() throws IOException {
        add("north", 0, "Revenue", "5");
        add("south", 0, "Takings", "9000");
        assertThat(columns(Map.of())).contains("Takings=takings");
        Map<String, String> matches = choose("Takings", "revenue");
        assertThat(columns(matches)).containsExactly("Revenue=revenue", "Takings=revenue");

        add("south", 1, "Takings,Revenue", "9000,6");
        assertThat(columns(matches)).containsExactly("Revenue=revenue", "Takings=takings");
    }

    @ParameterizedTest
    @CsvSource({"Fuel, tolls", "Fuel, boat", "Fuel, -", "Boat, +", "Oars, fuel"})
    void refusesWhatCannotBeOneColumn(String header, String column) {
        add("north", 0, "Skipper", "Alder");
        add("north", 1, "Fuel,Tolls", "52,3");

        assertThatThrownBy(() -> choose(header, column)).isInstanceOf(InvalidEditException.class);
    }

    @Test
    void showsEachDayOnceWhateverItsSenders() throws IOException {
        for (int day = 0; day < 3; day++) {
            add("north", day, "Revenue", "5");
            add("south", day, day < 2 ? "Takings" : "Revenue", "9000");
        }
        HeaderTimeline timeline = timeline(Map.of()).orElseThrow();

        assertThat(timeline.periods())
                .containsExactly(
                        new Period(FIRST, FIRST.plusDays(1), 0), new Period(FIRST.plusDays(2), FIRST.plusDays(2), 0));
        assertThat(timeline.spellings())
                .extracting(Spelling::header, Spelling::periods, Spelling::values)
                .contains(tuple("Revenue", List.of(0, 1), List.of("5")), tuple("Takings", List.of(0), List.of("9000")));
    }

    @Test
    void joinsThePeriodsOfSendersThatAlternateForLong() throws IOException {
        for (int day = 0; day < 40; day += 2) {
            add("north", day, "Revenue", "5");
            add("south", day + 1, "Takings", "9000");
        }

        assertThat(timeline(Map.of()).orElseThrow().periods())
                .containsExactly(new Period(FIRST, FIRST.plusDays(39), 0));
    }

    @Test
    void keepsAnAnswerWithItsQuestionWhenTheOneBeforeIsGone() {
        List<Message> answers = List.of(Message.text("yes"), Message.text("no"));
        var levels = DraftQuestions.levels(Message.NONE, Message.NONE);
        ChosenAnswers again = new ChosenAnswers(
                List.of(),
                Map.of(),
                Map.of(),
                List.of(new Question(Message.text("Renamed?"), answers, 0), new Question(levels.text(), answers, 1)));

        assertThat(again.settle(levels)).isEqualTo("no");
        assertThat(again.choose(DraftQuestions.missingWord("Load", "none"))).isEmpty();
        assertThat(again.asked().get(1).chosen()).isZero();
        assertThat(again.answered()).isEqualTo(1);
    }
}
