package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.drafting.draft.ContractDraft;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuessedHeaderTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Item;In;;Out;~;pcs;sum;pcs;sum~a;1;2;4;3~b;7;5;6;8  | 2 | Item,In pcs,In sum,Out pcs,Out sum
        Shop,2023,2024~a,5,7~b,6,8                         | 2 | Shop,2023,2024
        Shop,1,2,3~a,5.5,7.1,2.2~b,6.5,8.1,1.2             | 2 | Shop,1,2,3
        Station,27612~~name,value~a,1~b,2~c,3              | 3 | name,value
        name,age,town~Ann,unknown,Ely~Bo,3,Rye~Cy,4,Ayr    | 3 | name,age,town
        x,y~1,2~lost,lost~3,4~5,6~7,8~9,1~2,3~4,5~6,7~8,9                      | 10 | x,y
        No;Name;Sum~1;2;3~1;a;5~2;b;7                      | 2 | No,Name,Sum
        log,7,a,b~at,u,t~TS,V,°C~,Min,Avg~08:00,1,2~09:00,3,4 | 2 | at,u,t
        08:00,1,~09:00,3,~10:00,4,5                        | 3 | column_1,column_2,column_3
        Price~1,5~2,25                                     | 2 | Price
        Name~Smith, Ann~Jones, Bo                          | 2 | Name
        order,sent~A-0,pending~A-1,2025-03-11~A-2,2025-03-12 | 3 | order,sent
            probe,Pb,Cd~blank,low,none~a,0.5,0.2~b,0.7,0.1     | 3 | probe,Pb,Cd
            ,sum,sum~,net,tax~town,,~Ely,1,2~Rye,4,3           | 2 | town,sum net,sum tax
            id,tags~1,a;b;c~2,d;e;f                            | 2 | id,tags
            word,Wort~open,offen~name,Name                     | 2 | word,Wort
        """)
    void findsTheHeaderWithoutAContract(String lines, long rows, String headers) throws IOException {
        ContractDraft draft = Reading.draft(Reading.file("a.csv", Reading.utf8(lines.replace('~', '\n'))));
        assertThat(draft.contract().columns()).extracting(Column::source).containsExactly(headers.split(",", -1));
        assertThat(draft.trial().rows()).isEqualTo(rows);
        // One word among two values makes a column text, which is a doubt about its type and not about the header.
        assertThat(draft.waiting()).map(Object::toString).allMatch(doubt -> doubt.contains("read as text"));
    }

    @Test
    void findsATableAboveALongerTrailer() throws IOException {
        String text = Sales.HEADER + Sales.BODY + "\n" + "checksum-ab\n".repeat(50);

        assertThat(Reading.of(
                                Reading.draft(Reading.file("a.txt", Reading.utf8(text)))
                                        .contract(),
                                text)
                        .rows())
                .isEqualTo(Sales.ROWS);
    }
}
