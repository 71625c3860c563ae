package io.landfall.drafting.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.WrittenBook;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AddedSectionsTest {
    private static WrittenBook staff() {
        return new WrittenBook()
                .sheet("1")
                .row("Depot: East")
                .row("Period: May 2025")
                .row("Section 1. Work")
                .row("Indicator", "Line code", "Total", "Nights")
                .row("All staff", "01", new WrittenBook.Formula("C6+C7", 30), 12)
                .row("Drivers", "02", 21, 4)
                .row("Fitters", "03", 9, 8);
    }

    @Test
    void aFormOfOneTableIsAmberUntilItHasTheSections() throws IOException {
        ContractDraft old = Reading.draft(Reading.file("east.xlsx", staff().xlsx()));
        byte[] both = staff().sheet("2")
                .row("Section 2. Fuel")
                .row("Kind", "Line code", "Total", "Lost", "Sold")
                .row("Petrol", "01", 417, 35, 1)
                .row("Gas", "02", 58, 19, 6)
                .xlsx();

        Marked added = Marked.dataset(old.yaml(), both, Marked.at(Pointing.Kind.SECTIONS));

        assertThat(failures(old.contract(), both))
                .singleElement()
                .asString()
                .contains("several sections", "Section 2. Fuel");
        assertThat(Marked.dataset(old.yaml(), both)
                        .view()
                        .result()
                        .orElseThrow()
                        .notes())
                .map(Message::code)
                .contains("section.addable");
        assertThat(failures(added.contract(), both)).isEmpty();
        assertThat(added.next(both))
                .hasSize(5)
                .startsWith("All staff|01|30|12|East|2025-05-31||||Section 1. Work")
                .endsWith("Gas|02|||East|2025-05-31|58|19|6|Section 2. Fuel");
        assertThat(added.contract().overview().summaries().form().orElseThrow().formulas())
                .singleElement()
                .asString()
                .startsWith("[All staff, 01] = ");
    }

    @Test
    void aFurtherSectionWithATotalOfTheSameNameGetsItsFormula() throws IOException {
        ContractDraft old = Reading.draft(Reading.file("east.xlsx", staff().xlsx()));
        byte[] both = staff().sheet("2")
                .row("Section 2. Leave")
                .row("Kind", "Line code", "Days", "Cases")
                .row("All staff", "01", new WrittenBook.Formula("C4+C5", 475), 54)
                .row("Sick", "11", 417, 35)
                .row("Unpaid", "12", 58, 19)
                .xlsx();

        Marked added = Marked.dataset(old.yaml(), both, Marked.at(Pointing.Kind.SECTIONS));

        assertThat(FormFormulas.of(added.contract()).all())
                .map(formula -> Set.copyOf(formula.inputs().values()))
                .containsExactly(Set.of("Drivers, 02", "Fitters, 03"), Set.of("Sick, 11", "Unpaid, 12"));
    }

    private static List<String> failures(DatasetContract contract, byte[] file) throws IOException {
        return Reading.of(contract, file, Map.of()).trial().checks().checks().stream()
                .filter(check -> check.state() == Check.State.FAILS)
                .map(check -> check.detail().english())
                .toList();
    }
}
