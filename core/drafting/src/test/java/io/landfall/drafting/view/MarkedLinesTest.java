package io.landfall.drafting.view;

import static io.landfall.drafting.view.Marked.at;
import static io.landfall.drafting.view.Marked.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.internal.sheet.Pointing.Kind;
import io.landfall.contract.reading.Question;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.WrittenBook;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class MarkedLinesTest {
    static Stream<Arguments> tables() {
        return Stream.of(
                Arguments.of(
                        "subtotals by their first word",
                        "SUBTOTAL 4",
                        "item,n/fig,12/nut,31/Razem East,43/tea,7/oat,9/rye,3/Razem West,19",
                        "Stock of May//item,n/fig,5/Razem Far North,5/tea,8/oat,4/Razem Coast,12",
                        "fig|5/tea|8/oat|4"),
                Arguments.of(
                        "subtotals by a later column",
                        "SUBTOTAL 2",
                        "shop,item,n/Oslo,every,43/Oslo,fig,12/Oslo,nut,31/Rome,every,19/Rome,tea,10/" + "Rome,fig,9",
                        "shop,item,n/Bern,every,3/Bern,fig,3/Oslo,every,9/Oslo,tea,4/Oslo,oat,5",
                        "Bern|fig|3/Oslo|tea|4/Oslo|oat|5"),
                Arguments.of(
                        "subtotals beside rows that lack a cell",
                        "SUBTOTAL 5",
                        "item,unit,n/fig,kg,12/bag,,2/nut,kg,31/East together,,45/tea,kg,7/oat,kg,9/"
                                + "West together,,16",
                        "item,unit,n/fig,kg,1/box,,6/nut,kg,3/Coast together,,10",
                        "fig|kg|1/box||6/nut|kg|3"),
                Arguments.of(
                        "groups in capitals",
                        "GROUP 2",
                        "item,n/EAST,43/Fig,12/Nut,31/WEST,19/Tea,10/Oat,9",
                        "item,n/COAST,3/Fig,3/HILLS,9/Tea,4/Oat,5",
                        "Fig|3|COAST/Tea|4|HILLS/Oat|5|HILLS"),
                Arguments.of(
                        "groups by their numbering",
                        "GROUP 2",
                        "part,item,n/A1,East,43/A1-1,Fig,12/A1-2,Nut,31/A2,West,19/A2-1,Tea,10/A2-2,Oat,9",
                        "part,item,n/A7,Coast,3/A7-1,Fig,3/A10,Hills,4/A10-1,Tea,4",
                        "A7-1|Fig|3|A7 Coast/A10-1|Tea|4|A10 Hills"),
                Arguments.of(
                        "two levels that look the same",
                        "GROUP 3",
                        "item,unit,n/East/Fruit/fig,kg,1/nut,kg,2/Grain/oat,kg,4/West/Fruit/fig,kg,9",
                        "item,unit,n/Coast/Herbs/tea,kg,1/Hills/Roots/yam,kg,5/Seeds/rye,kg,7",
                        "tea|kg|1|Coast|Herbs/yam|kg|5|Hills|Roots/rye|kg|7|Hills|Seeds"),
                Arguments.of(
                        "two labelled levels, the lower first",
                        "GROUP 3,GROUP 2",
                        "item,unit,n/Shop: East/Shelf: A/fig,kg,1/nut,kg,2/Shelf: B/oat,kg,4",
                        "item,unit,n/Shop: X/Shelf: C/Shelf: D/tea,kg,1/Shop: Y/yam,kg,5",
                        "tea|kg|1|Shop: X|Shelf: D/yam|kg|5|Shop: Y|"),
                Arguments.of(
                        "indents of uneven depth",
                        "GROUP 2,GROUP 3",
                        "item,n/East,50/  fruit,43/    fig,12/    nut,31/  salt,7/West,9/  grain,9/    oat,9",
                        "item,n/Coast,8/  ice,2/  herbs,6/    tea,6/Post,1",
                        "ice|2|Coast|/tea|6|Coast|herbs/Post|1||"),
                Arguments.of(
                        "groups, and pages that look like them",
                        "GROUP 2,NO_DATA 5",
                        "item,unit,n/East/fig,kg,1/nut,kg,2/Strona 1 z 2/oat,kg,4/West/rye,kg,9",
                        "item,unit,n/Coast/tea,kg,1/Strona 11 z 12/yam,kg,5",
                        "tea|kg|1|Coast/yam|kg|5|Coast"),
                Arguments.of(
                        "parts of the row above",
                        "NO_DATA 3",
                        "item,n/fig,12/w tym dried,3/nut,31/oat,5/w tym rolled,2/rye,8",
                        "item,n/tea,9/w tym green,4/w box,2",
                        "tea|9/w box|2"));
    }

    static Stream<Arguments> moreTables() {
        return Stream.of(
                Arguments.of(
                        "rows with one status",
                        "NO_DATA 3 6",
                        "item,state,n/fig,paid,12/nut,void,3/nut,paid,31/oat,open,5/rye,void,2/rye,paid,8",
                        "item,state,n/nut,paid,9/yam,void,4/tea,open,2",
                        "nut|paid|9/tea|open|2"),
                Arguments.of(
                        "an item that is called Total",
                        "DATA 4",
                        "brand,n/Shell,12/Esso,31/Total,20/Agip,4",
                        "brand,n/Shell,2/Esso,3/Total,5",
                        "Shell|2/Esso|3/Total|5"),
                Arguments.of(
                        "the second of three equal tables",
                        "HEADER 7,LAST_ROW 9",
                        "Plan for March 2026/item,n/fig,1/nut,2//Actual for March 2026/item,n/fig,5/nut,7//"
                                + "Forecast 2027/item,n/fig,9",
                        "Actual for April 2026/item,n/fig,6/nut,8/oat,3//Forecast 2028/item,n/fig,9//"
                                + "Plan for April 2026/item,n/fig,1",
                        "fig|6/nut|8/oat|3"),
                Arguments.of(
                        "a range with its header",
                        "RANGE 7 9",
                        "who,a,b,c/x,1,2,3/y,4,5,6/z,7,8,9/w,2,2,2//item,n/fig,5/nut,7//rate,20/days,31",
                        "who,a,b,c/x,1,2,3//item,n/fig,6/nut,8/oat,3//days,30/rate,20",
                        "fig|6/nut|8/oat|3"),
                Arguments.of(
                        "rows between two balances",
                        "FIRST_ROW 4,LAST_ROW 6",
                        "item,n/limit,500/Stan na 1 March,70/fig,12/nut,31/oat,4/Stan na 31 March,117/fee,1",
                        "item,n/Stan na 1 April,117/tea,2/yam,6/Stan na 30 April,125/fee,1",
                        "tea|2/yam|6"),
                Arguments.of(
                        "blocks with a name above each header",
                        "HEADER 3,GROUP 2",
                        "Stock/East/item,unit,n/fig,kg,1/nut,kg,2//West/item,unit,n/oat,kg,4",
                        "Stock/of May/Coast/item,unit,n/tea,kg,1//Hills/item,unit,n/yam,kg,5",
                        "tea|kg|1|Coast/yam|kg|5|Hills"),
                Arguments.of(
                        "parts with any indent",
                        "NO_DATA 3",
                        "item,n/fig,12/  dried,3/nut,31/oat,5/   rolled,2/rye,8",
                        "item,n/tea,9/    green,4/ yam,2",
                        "tea|9/yam|2"),
                Arguments.of(
                        "no header above texts",
                        "NO_HEADER",
                        "Ann,Oslo/Bob,Rome/Cy,Bern",
                        "Di,Riga/Ed,Graz",
                        "Di|Riga/Ed|Graz"),
                Arguments.of(
                        "groups without a header",
                        "NO_HEADER,GROUP 1",
                        "East/fig,kg,1/nut,kg,2/West/oat,kg,4",
                        "Coast/tea,kg,1/Hills/yam,kg,5",
                        "tea|kg|1|Coast/yam|kg|5|Hills"),
                Arguments.of(
                        "a transposed table below titles",
                        "TRANSPOSED 3",
                        "Oven log/probe,K/probe,a,b,c/heat,20,21,25/load,4,5,6",
                        "Oven log/of May/probe,J//probe,d,e,f,g/load,1,2,3,4/heat,30,31,32,33",
                        "d|30|1/e|31|2/f|32|3/g|33|4"),
                Arguments.of(
                        "a transposed table with an empty corner and a sum",
                        "NO_DATA 3,TRANSPOSED 1,SUBTOTAL 5",
                        ",Oslo,Rome,Bern,Razem/sold,20,21,25,66/kept,4,5,7,16",
                        "May/,Riga,Graz,Razem/sold,1,2,3/kept,7,9,16",
                        "Riga|1|7/Graz|2|9"),
                Arguments.of(
                        "a header of numbers",
                        "HEADER 2",
                        "7,7,7/0,10,20/1,4,6/2,5,9",
                        "8,8,8/9,9,9/0,10,20/3,1,7",
                        "3|1|7"));
    }

    private static Pointing[] pointings(String written) {
        return Stream.of(written.split(",", -1))
                .map(each -> each.split(" ", -1))
                .map(words -> at(
                        Kind.valueOf(words[0]),
                        Stream.of(words).skip(1).mapToLong(Long::parseLong).toArray()))
                .toArray(Pointing[]::new);
    }

    private static byte[] workbook(String lines) throws IOException {
        WrittenBook book = new WrittenBook().sheet("Sheet " + lines.length());
        for (String line : lines.split("/", -1)) {
            book.row(Stream.of(line.split(",", -1))
                    .<Object>map(cell -> cell.matches("\\d+") ? Integer.valueOf(cell) : cell)
                    .toArray());
        }
        return book.as(FileFormat.XLSX);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"tables", "moreTables"})
    void theNextTextIsReadWithoutAQuestion(String name, String marks, String first, String next, String rows)
            throws IOException {
        Marked marked = Marked.proposal(text(first), pointings(marks));

        assertThat(marked.next(text(next)))
                .as("%s: %s", name, marked.view().edits())
                .map(String::strip)
                .containsExactly(rows.split("/", -1));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"tables", "moreTables"})
    void theNextWorkbookIsReadWithoutAQuestion(String name, String marks, String first, String next, String rows)
            throws IOException {
        Marked marked = Marked.proposal(workbook(first), pointings(marks));

        assertThat(marked.next(workbook(next)))
                .as("%s: %s", name, marked.view().edits())
                .map(String::strip)
                .containsExactly(rows.split("/", -1));
    }

    @Test
    void markingOneLevelKeepsTheOthersThatWereFound() throws IOException {
        byte[] book = workbook("item,n/East,43/ fruit,43/  fig,12/  nut,31/West,11/ grain,11/  oat,9/  rye,2");

        assertThat(Marked.proposal(book, at(Kind.GROUP, 3)).next(book))
                .map(String::strip)
                .containsExactly("fig|12|East|fruit", "nut|31|East|fruit", "oat|9|West|grain", "rye|2|West|grain");
    }

    @Test
    void markedLinesStayChecksumsInTheColumnsThatHadSums() throws IOException {
        DatasetContract contract = Marked.proposal(
                        text("item,n,age/EAST,43,90/Fig,12,3/Nut,31,4/WEST,19,70/Tea,10,5/Oat,9,6"), at(Kind.GROUP, 2))
                .contract();

        assertThat(Reading.of(contract, "item,n,age\nCOAST,9,55\nFig,4,1\nNut,5,1\n")
                        .rows())
                .hasSize(2);
        Question question = Reading.question(contract, "item,n,age\nCOAST,19,2\nFig,4,1\nNut,7,1\n");
        assertThat(question.kind()).isEqualTo(Question.Kind.TOTAL);
        assertThat(question.text().english()).contains("COAST", "19", "11");
    }

    @Test
    void asksWhichOfSeveralGapsIsTheMarkedEnd() throws IOException {
        DatasetContract contract = Marked.proposal(text("item,n/fig,5/nut,7//rate,20/days,31"), at(Kind.LAST_ROW, 3))
                .contract();
        String next = "item,n\nfig,6\nnut,8\n\noat,3\n\nrate,20\ndays,30\n";

        assertThat(Reading.question(contract, next).text().english()).contains("line 5", "oat");
        assertThat(Reading.answered(contract, next, 1).rows()).containsExactly("fig|6", "nut|8");
        assertThat(Reading.answered(contract, next, 2).rows()).containsExactly("fig|6", "nut|8", "oat|3");
    }
}
