package io.landfall.drafting.view;

import static io.landfall.drafting.view.Marked.at;
import static io.landfall.drafting.view.Marked.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.sheet.Pointing.Kind;
import io.landfall.reading.layout.Reading;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class MarkedBoundsTest {
    @Test
    void asksAboutAStrayGapInAFileThatLacksTheMarkedEnd() throws IOException {
        DatasetContract contract = Marked.proposal(text("item,n/fig,5/nut,7//rate,20/days,31"), at(Kind.LAST_ROW, 3))
                .contract();
        String next = "item,n\nfig,6\nnut,8\n\noat,3\nrye,4\n";

        assertThat(Reading.question(contract, next).text().english()).contains("line 5", "oat");
        assertThat(Reading.answered(contract, next, 2).rows()).containsExactly("fig|6", "nut|8", "oat|3", "rye|4");
        assertThat(Reading.of(contract, "item,n\nfig,6\n\ndays,30\nfee,2\n").rows())
                .containsExactly("fig|6");
    }

    @Test
    void asksIfOnlyTheClosingBalanceFitsTheMarkedStart() throws IOException {
        byte[] march = text("item,n/limit,500/Stan na 1 March,70/fig,12/nut,31/Stan na 31 March,113/fee,1");
        DatasetContract both = Marked.proposal(march, at(Kind.FIRST_ROW, 4), at(Kind.LAST_ROW, 5))
                .contract();
        DatasetContract start = Marked.proposal(text("item,n/Stan na 1 March,70/fig,12/nut,31"), at(Kind.FIRST_ROW, 3))
                .contract();
        String april = "item,n\ntea,2\nyam,6\nStan na 30 April,125\n";

        assertThat(Reading.question(both, april).text().english()).contains("line 4", "tea");
        assertThat(Reading.answered(both, april + "fee,1\n", 0).rows()).containsExactly("tea|2", "yam|6");
        assertThat(Reading.answered(start, april, 0).rows()).containsExactly("tea|2", "yam|6");
        assertThat(Reading.of(both, "item,n\nlimit,9\nStan na 1 May,5\noat,2\nStan na 31 May,7\n")
                        .rows())
                .containsExactly("oat|2");
    }

    @Test
    void asksTheSameWithoutAHeader() throws IOException {
        DatasetContract contract = Marked.proposal(
                        text("Stan na 1 March,70/fig,12/nut,31"), at(Kind.NO_HEADER), at(Kind.FIRST_ROW, 2))
                .contract();
        String april = "tea,2\nyam,6\nStan na 30 April,125\n";

        assertThat(Reading.answered(contract, april, 0).rows()).containsExactly("tea|2", "yam|6");
        assertThat(Reading.question(contract, april + "fee,1\n").text().english())
                .contains("line 3", "tea");
    }

    @Test
    void asksIfAnOpeningBalanceFitsTheMarkedEnd() throws IOException {
        DatasetContract contract = Marked.proposal(
                        text("item,n/fig,12/nut,31/Stan na 31 March,113"), at(Kind.LAST_ROW, 3))
                .contract();

        assertThat(Reading.answered(contract, "item,n\nStan na 1 May,5\noat,2\nStan na 31 May,7\n", 2)
                        .rows())
                .containsExactly("oat|2");
    }
}
