package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.record.Row;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.row.Frame;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnValuesTest {
    private static final String CODES =
            "code,item,amount/A1040,tea,41/A1077,fig,17/,rye,23/A2210,oat,9/A0930,nut,64/,yam,8/,pea,31/A5121,bun,12";

    private static DatasetContract contract(String lines) {
        List<String> names = List.of(lines.substring(0, lines.indexOf('/')).split(",", -1));
        return Reading.contract(
                "{name: %s, logicalType: string}, {name: %s, logicalType: string}, {name: amount, logicalType: integer}"
                        .formatted(names.get(0), names.get(1)),
                "reading: ask",
                "series: additions");
    }

    private static String text(String lines) {
        return lines.replace('/', '\n') + "\n";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CODES,
                "state,country,amount/Goa,India,41/,Peru,17/,Chad,23/Assam,India,9/,Fiji,64/Bihar,India,8/,Mali,31",
                "state,country,amount/Goa,India,41/Assam,India,9/Bihar,India,8/,Peru,17/,Chad,23/,Fiji,64"
                        + "/Goa,India,44/Assam,India,12/Bihar,India,7/,Peru,19/,Chad,29/,Fiji,61"
            })
    void leavesCellsEmptyWithoutAQuestion(String lines) throws IOException {
        assertThat(Reading.of(contract(lines), text(lines)).rows())
                .containsExactlyElementsOf(List.of(lines.replace(',', '|').split("/", -1)).stream()
                        .skip(1)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "region,quarter,amount/Hill,first,41/,second,17/,third,23/,fourth,5/Dale,first,9/,second,64/,third,8/,fourth,30"
                        + "/Moor,first,31/,second,12/,third,77/,fourth,2",
                "region,town,amount/Hill,Ely,41/,Rye,17/,Ayr,23/Dale,Wye,9/,Looe,64/Moor,Bath,8/,Diss,31",
                "invoice,item,amount/A1040,tea,41/A1077,fig,17/,tea,23/A2210,oat,9/A0930,tea,64/,fig,8/,oat,31/A5121,fig,12"
            })
    void fillsTheNamesAndNumbersOfGroups(String lines) throws IOException {
        assertThat(Reading.recommended(contract(lines), text(lines)).rows())
                .hasSize(lines.split("/", -1).length - 1)
                .noneMatch(row -> row.startsWith("|"));
    }

    @Test
    void anEarlierAnswerStillFillsCodes() throws IOException {
        Frame header = Frame.of(List.of(new Row(1, List.of("code", "item", "amount"))), 0, 1);
        String id = LineQuestions.writtenOnce(Decisions.scope(List.of(header.scope(), "[0]")), List.of("code"))
                .id();

        assertThat(Reading.of(contract(CODES), Reading.utf8(text(CODES)), Map.of(id, "fill"))
                        .rows())
                .contains("A1077|rye|23", "A0930|pea|31");
    }
}
