package io.landfall.engine.draft;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import io.landfall.engine.layout.Reading;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DraftHeadersTest {
    private final List<SourceFile> files = new ArrayList<>();
    private final List<Question> asked = new ArrayList<>();

    /** Adds the next month; its rows lack their dates. */
    private String add(String header, String... rows) {
        String month = "2025-0" + (files.size() + 1);
        StringBuilder text = new StringBuilder("Day," + header + "\n");
        for (int row = 0; row < rows.length; row++) {
            text.append(month + "-2" + row + "," + rows[row] + "\n");
        }
        files.add(Reading.file("hires " + month + ".csv", Reading.utf8(text.toString())));
        return text.toString();
    }

    /** Gives these answers to the questions about columns, and then the recommended ones. */
    private DatasetContract draft(Integer... answers) throws IOException {
        Iterator<Integer> next = List.of(answers).iterator();
        Questions questions = question -> {
            if (question.kind() == Question.Kind.COLUMN) {
                asked.add(question);
                if (next.hasNext()) {
                    return Optional.of(question.choices().get(next.next()));
                }
            }
            return question.recommended();
        };
        return FolderDraft.of("Hires", files, questions)
                .proposals()
                .get(0)
                .draft()
                .contract();
    }

    @Test
    void asksAboutEachRenameAloneOnRequest() throws IOException {
        add("Boat,Pier,Amount", "Gull,East,410", "Tern,West,520");
        add("Vessel,Quay,Amount", "Gull,East,430", "Tern,West,560");

        assertThat(draft(2, 0, 1).columns())
                .extracting(Column::source)
                .containsExactly("Day", "Boat", "Pier", "Amount", "Quay");
        assertThat(asked).hasSize(3);
    }

    @Test
    void followsASumToAnotherNameAndPlace() throws IOException {
        add("Boat,Pier,Amount", "Gull,East,410", "Tern,West,520");
        add("Takings,Boat,Pier,Sky", "430,Gull,East,clear", "560,Tern,West,grey");

        assertThat(draft().columns()).extracting(Column::source).doesNotContain("Takings");
        assertThat(asked).hasSize(1);
    }

    @Test
    void recommendsNothingIfTheTotalEndsWhereOtherNumbersBegin() throws IOException {
        add("Boat,Pier,Amount", "Gull,East,410", "Tern,West,520");
        add("Boat,Pier,Takings", "Gull,East,43000", "Tern,West,56000");

        assertThat(draft(1).columns()).extracting(Column::source).contains("Amount", "Takings");
        assertThat(asked).singleElement().matches(Question::recommendsNone);
    }

    @ParameterizedTest
    @CsvSource({"Diesel (l),Fuel (l)", "Trips,Rides", "Importe (€),Cobrado (€)"})
    void asksAsWellIfNoWordForAnAmountNamesTheTotal(String earlier, String later) throws IOException {
        add("Boat,Pier," + earlier, "Gull,East,410", "Tern,West,520", "Swan,East,380");
        add("Boat,Pier," + later, "Gull,East,4300", "Tern,West,5600", "Swan,East,3900");

        assertThat(draft().overview().sums()).hasSize(1);
        assertThat(asked).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "Amount,Net,true",
        "On hand,Held,true",
        "Debit,Credit,true",
        "Revenue,Cost,false",
        "Billed,Net,true",
        "Temperature,Humidity,false"
    })
    void leavesItToAPersonWhetherSendersHaveTwoWordsForTheTotal(String one, String other, boolean isOpen)
            throws IOException {
        for (String header : List.of(one, other)) {
            String rows =
                    "\n2025-01-20,Gull,East,41" + files.size() + "\n2025-01-21,Tern,West,52" + files.size() + "\n";
            files.add(Reading.file(
                    "hires " + "ab".charAt(files.size()) + " 2025-01.csv",
                    Reading.utf8("Day,Boat,Pier," + header + rows)));
        }

        assertThat(draft().columns()).extracting(Column::source).contains(one, other);
        assertThat(asked).extracting(Question::recommendsNone).containsExactly(isOpen);
    }

    @Test
    void followsTheOnlyDecimalsToAnotherUnknownHeader() throws IOException {
        add("Boat,Slip,Billed", "Gull,17,41.50", "Tern,18,52.25");
        add("Boat,Slip,Takings", "Gull,19,230.75", "Tern,20,360.50");

        assertThat(draft().columns()).hasSize(4);
        assertThat(asked).hasSize(1);
    }

    @Test
    void namesAColumnByTheHeaderThatShowsItsSum() throws IOException {
        add("Boat,Pier,Amount,Crew", "Gull,East,410,2", "Tern,West,520,3");
        add("Boat,Pier,Takings,Crew", "Gull,East,430,2", "Tern,West,560,3");
        add("Boat,Pier,Takings,Crew", "Gull,East,450,2", "Tern,West,510,3");

        assertThat(draft().overview().sums()).containsExactly("amount");
    }

    @Test
    void keepsAmountsInTwoCurrenciesApart() throws IOException {
        add("Boat,Pier,Amount EUR", "Gull,East,410", "Tern,West,520");
        add("Boat,Pier,Amount USD", "Gull,East,430", "Tern,West,560");

        assertThat(draft().overview().sums()).containsExactly("amount_eur", "amount_usd");
    }

    @Test
    void keepsTheGroupOfAHeaderWhoseValuesAreElsewhere() throws IOException {
        add("Boat,Amount", "Gull,410", "Tern,520", "Swan,480");
        String stacked = add(
                "Boat,Hires,,Damage,\n,,Net amount,Trips,Amount,Cases",
                "Gull,431,12,7,1",
                "Tern,562,14,9,2",
                "Swan,475,11,8,1");

        assertThat(Reading.of(draft(), stacked).rows().get(0)).startsWith("2025-02-20|Gull|431");
    }

    @Test
    void placesAFieldWithoutANameByTheOtherFiles() throws IOException {
        String wider = add("Boat,Amount", "Gull,431,900", "Tern,562,900", "Swan,475,900");
        add("Boat,Amount", "Gull,410", "Tern,520", "Swan,480");

        assertThat(Reading.of(draft(), wider).rows().get(0)).startsWith("2025-01-20|Gull|431");
    }
}
