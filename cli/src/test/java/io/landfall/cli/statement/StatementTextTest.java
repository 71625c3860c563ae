package io.landfall.cli.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatementTextTest {
    @Test
    void alignsTheAmountsAndShowsTheCellsOfWhatIsLost() {
        Statement statement = new Statement(
                List.of("Amount", "Kg"),
                List.of(
                        new Item(Kind.COUNTED, 1200, List.of(new BigDecimal("9000.5"), BigDecimal.TEN)),
                        new Item(Kind.HEADINGS, 1, List.of()),
                        new Item(
                                Kind.UNPROVEN,
                                2,
                                List.of(new BigDecimal("70.25")),
                                List.of(new Statement.Place(0, "May", "7-8")),
                                List.of(new Statement.Excerpt("May", 7, List.of("Target", "50"))))));

        assertThat(String.join("\n", StatementText.lines(statement)) + "\n").isEqualTo("""

                                                   Amount   Kg
                  In the file                    9,070.75   10   1,202 lines
                    left out, not proven           -70.25            2 lines
                  Counted                        9,000.50   10   1,200 rows
                  Titles, headings and remarks                       1 line

                  Left out, not proven:
                    sheet May, row 7: Target | 50
                    and 1 more; --json has the numbers of all
                """);
    }

    @Test
    void printsNoControlCharacterOfAFile() {
        Item lost = new Item(
                Kind.UNPROVEN,
                1,
                List.of(BigDecimal.ONE),
                List.of(),
                List.of(new Statement.Excerpt("a\033[2J", 7, List.of("b\033[2J"))));

        assertThat(String.join("", StatementText.lines(new Statement(List.of("c\033[2J"), List.of(lost)))))
                .contains("row 7")
                .doesNotContain("\033");
    }
}
