package io.landfall.reading.layout;

import static io.landfall.reading.layout.Sales.ASK;
import static io.landfall.reading.layout.Sales.BODY;
import static io.landfall.reading.layout.Sales.HEADER;
import static io.landfall.reading.layout.Sales.RELEASE_1;
import static io.landfall.reading.layout.Sales.ROWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import io.landfall.reading.row.HeaderKey;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnMatchTest {
    private static final String RENAMED = "Day,Shop,Pieces,Revenue\n" + BODY;

    @Test
    void asksAboutANewNameWithTheRowsOfEachAnswer() throws IOException {
        Question question = Reading.question(ASK, RENAMED);
        assertThat(question.choices())
                .extracting(choice -> choice.rows().get(0).get(3))
                .containsExactly("10.50", "");
        assertThat(question.alias(question.choices().get(0).value())).contains("Revenue");
        assertThat(Reading.question(ASK, RENAMED + BODY).id()).isEqualTo(question.id());
        assertThat(Reading.answered(ASK, RENAMED, 0).rows()).isEqualTo(ROWS);
    }

    @Test
    void readsAnAliasWithoutANote() throws IOException {
        Reading reading = Reading.of(
                Reading.contract(
                        Sales.COLUMNS.replace(
                                "Amount,",
                                "Amount, customProperties: [{property: landfall.aliases, value: [Revenue]}],"),
                        "reading: ask"),
                RENAMED);
        assertThat(reading.rows()).isEqualTo(ROWS);
        assertThat(reading.notes()).isEmpty();
    }

    @Test
    void aContractOfRelease1WarnsWhereItSealedAndWaitsWhereItRefused() throws IOException {
        assertThat(Reading.of(RELEASE_1, RENAMED).notes())
                .singleElement()
                .asString()
                .contains("Revenue", "Assumed");
        assertThat(Reading.question(RELEASE_1, "Day,Store,Pieces,Amount\n" + BODY)
                        .subject())
                .isEqualTo("shop");
    }

    @Test
    void aStrictContractReadsOnlyWhatItDeclares() {
        assertThatThrownBy(() -> Reading.of(
                        Reading.contract(Sales.COLUMNS, "reading: strict"), "DAY,SHOP,PIECES,AMOUNT\n" + BODY))
                .hasMessageContaining("lacks");
    }

    @Test
    void namesAnAddedColumnAndRefusesAnotherTable() throws IOException {
        assertThat(Reading.of(ASK, (HEADER + BODY).replace("\n", ",Van\n")).notes())
                .singleElement()
                .asString()
                .contains("'Van'");
        assertThatThrownBy(() -> Reading.of(ASK, "Day,Room,Guests,Hours\n" + BODY))
                .hasMessageContaining("a table of other columns");
    }

    @ParameterizedTest
    @CsvSource({
        "patients / 1000 people, true",
        "patients / 100 people, false",
        "thousands / 1000 people, false",
        "kg / 1000 people, false"
    })
    void recommendsTheSameUnitOnlyForARateInOtherWords(String unit, boolean isRecommended) throws IOException {
        String table = "Town,Visits,Rate\n,pcs,%s\nAsh,14,1.5\nElm,31,2.25\nOak,8,0.5\nYew,77,3.5\n";
        DatasetContract contract = Reading.draft(
                        Reading.file("a.csv", Reading.utf8(table.replace("%s", "cases / 1000 people"))))
                .contract();

        Question question = Reading.question(contract, table.replace("%s", unit));

        assertThat(question.kind()).isEqualTo(Question.Kind.UNIT);
        assertThat(question.recommendsNone()).isEqualTo(!isRecommended);
    }

    @Test
    void asksAboutAnotherUnit() throws IOException {
        DatasetContract contract = Reading.draft(Reading.file("a.csv", Reading.utf8(HEADER + ",,kg,EUR\n" + BODY)))
                .contract();
        assertThat(Reading.question(contract, HEADER + ",,t,EUR\n" + BODY).kind())
                .isEqualTo(Question.Kind.UNIT);
    }

    @Test
    void normalisesHeadersButNotTheirUnits() {
        assertThat(HeaderKey.of("Вес  (кг)"))
                .isEqualTo(HeaderKey.of("BEC,\nКГ"))
                .isNotEqualTo(HeaderKey.of("Вес (т)"));
        assertThat(HeaderKey.of("Discount %")).isNotEqualTo(HeaderKey.of("Discount $"));
    }

    @Test
    void asksBeforeItTakesFieldsByTheirOrder() throws IOException {
        assertThat(Reading.answered(ASK, BODY, 0).rows()).isEqualTo(ROWS);
        assertThat(Reading.question(ASK, HEADER + BODY.replace('.', ',')).kind())
                .isEqualTo(Question.Kind.UNNAMED_FIELD);
    }

    @Test
    void notesAHeaderThatComesTwice() throws IOException {
        assertThat(Reading.of(RELEASE_1, "Day,Shop,Pieces,Amount,Amount\n2025-03-01,a,1,2,3\n")
                        .notes())
                .anyMatch(note -> note.contains("more often"));
    }
}
