package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.reading.Question;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init") // each test starts its job
class SenderSpellingsTest {
    private static final String PSKOV = "Псковский филиал";
    private static final String VOLOGDA = "Вологодский филиал";
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: sales
            version: 1.0.0
            status: active
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.series, value: {kind: additions, date: title, dateColumn: day}}
              - {property: landfall.unusual, value: ignore}
              - property: landfall.senders
                value:
                  - {name: Псковский филиал, column: office, equalTo: Псковский филиал}
                  - {name: Вологодский филиал, column: office, equalTo: Вологодский филиал}
              - {property: landfall.overview, value: {time: day, sums: [amount]}}
              - {property: landfall.fixedForm, value: {by: [id], lines: [a, b, c, d, e]}}
            schema:
              - name: rows
                properties:
                  - {name: id, logicalType: string}
                  - {name: amount, logicalType: integer}
                  - {name: office, logicalType: string, customProperties: [{property: landfall.fromTitle, value: Office}]}
                  - {name: day, logicalType: date, customProperties: [{property: landfall.fromTitle, value: Period}]}
            """;

    @TempDir
    private Path scratch;

    private CorrectedSales forms;

    @BeforeEach
    void starts() throws Exception {
        forms = new CorrectedSales(scratch, CONTRACT);
        send("p.csv", PSKOV, "March 2026", 100_000, 0);
        send("v.csv", VOLOGDA, "March 2026", 200_000, 0);
    }

    @AfterEach
    void stops() {
        forms.close();
    }

    private void send(String name, String office, String period, int base, int correction) throws Exception {
        String text = "Office:,%s\nPeriod:,%s\n\nid,amount\na,%d\nb,%d\nc,%d\nd,%d\ne,%d\n"
                .formatted(office, period, base + 11 + correction, base + 2_307, base + 517, base + 9_043, base + 71);
        forms.send(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private List<String> counting() throws IOException {
        return forms.history().state().counting().stream()
                .map(version -> version.name() + " " + version.sender())
                .sorted()
                .toList();
    }

    private List<Sender> senders() throws IOException {
        ContractStore store = new ContractStore(forms.store());
        return store.contract("sales", store.inForce("sales").orElseThrow())
                .senders()
                .all();
    }

    private Question question() throws IOException {
        return new Ledger(forms.store()).waiting("sales").get(0).question().orElseThrow();
    }

    @Test
    void anotherSpellingAsksOnceAndThenCorrectsItsSendersForm() throws Exception {
        send("p2.csv", "Филиал в г. Пскове", "March 2026", 100_000, 30);
        assertThat(counting()).containsExactly("p.csv " + PSKOV, "v.csv " + VOLOGDA);

        forms.order("answer", "question", question().id(), "choice", "same");
        send("p3.csv", "Филиал в г. Пскове", "April 2026", 300_000, 0);

        assertThat(counting()).containsExactly("p2.csv " + PSKOV, "p3.csv " + PSKOV, "v.csv " + VOLOGDA);
        assertThat(senders().get(0).spellings()).containsExactly("Филиал в г. Пскове");
        assertThat(forms.values("office")).doesNotContain("Пскове");
    }

    @Test
    void aNewSenderWithOwnFiguresCountsAtOnce() throws Exception {
        send("t.csv", "Тверской филиал", "March 2026", 400_000, 0);

        assertThat(counting()).contains("t.csv Тверской филиал").hasSize(3);
    }

    @Test
    void aNewSenderWithAnothersFiguresAsksAndIsMerged() throws Exception {
        send("w.csv", "Западное отделение", "March 2026", 100_000, 30);
        assertThat(counting()).containsExactly("p.csv " + PSKOV, "v.csv " + VOLOGDA);
        assertThat(forms.doubts().get(0).recommendation()).isEmpty();

        forms.answer("nearly the same figures", "replace");

        assertThat(counting()).containsExactly("v.csv " + VOLOGDA, "w.csv " + PSKOV);
        assertThat(senders()).extracting(Sender::name).containsExactly(PSKOV, VOLOGDA);
        assertThat(forms.values("office")).doesNotContain("Западное");
    }

    @Test
    void aSenderWithoutClosedRowsIsMergedWhileAPeriodIsClosed() throws Exception {
        forms.order("close", "period", "2026-03");
        send("p4.csv", PSKOV, "April 2026", 300_000, 0);
        send("w4.csv", "Западное отделение", "April 2026", 300_000, 30);
        forms.answer("nearly the same figures", "replace");
        send("w5.csv", "Западное отделение", "May 2026", 500_000, 0);
        send("p5.csv", PSKOV, "May 2026", 500_000, 40);

        assertThat(counting())
                .containsExactly("p.csv " + PSKOV, "p5.csv " + PSKOV, "v.csv " + VOLOGDA, "w4.csv " + PSKOV);
        assertThat(forms.history().state().held()).isEmpty();
    }

    @Test
    void twoNamesThatAClosedPeriodKeepsApartAskUntilBothMayCount() throws Exception {
        send("n3.csv", "Северное отделение", "March 2026", 700_000, 0);
        forms.order("close", "period", "2026-03");
        send("w3.csv", "Западное отделение", "March 2026", 700_000, 30);
        forms.answer("nearly the same figures", "replace");
        send("w5.csv", "Западное отделение", "May 2026", 500_000, 0);
        send("n5.csv", "Северное отделение", "May 2026", 600_000, 0);
        assertThat(counting()).filteredOn(form -> form.contains("5.csv")).hasSize(1);

        forms.answer("are not merged", "add");
        send("w6.csv", "Западное отделение", "June 2026", 800_000, 0);
        send("n6.csv", "Северное отделение", "June 2026", 900_000, 0);

        assertThat(counting()).filteredOn(form -> form.matches("[nw][56].*")).hasSize(4);
    }

    @Test
    void twoSendersWithEqualFiguresCanBothCount() throws Exception {
        send("w.csv", "Западное отделение", "March 2026", 100_000, 0);
        forms.answer("add");

        assertThat(counting()).hasSize(3);
        assertThat(forms.doubts()).isEmpty();
    }

    private String merging() throws IOException {
        return Json.text(
                List.of(Edit.of("", Attribute.SENDERS, Json.mapper().readTree("""
                [{"name": "%1$s", "column": "office", "equalTo": "%1$s"},
                 {"name": "%2$s", "column": "office", "equalTo": "%2$s", "mergeInto": "%1$s"}]
                """.formatted(PSKOV, VOLOGDA)))));
    }

    @Test
    void afterAMergeTheLaterFormOfAPeriodCounts() throws Exception {
        forms.order("edit", "changes", merging());

        assertThat(counting()).containsExactly("v.csv " + PSKOV);
        assertThat(forms.values("office")).doesNotContain(VOLOGDA);
    }

    @Test
    void aMergeWaitsWhileAPeriodIsClosed() throws Exception {
        forms.order("close", "period", "2026-03");
        forms.ask("edit", "changes", merging());

        assertThat(counting()).containsExactly("p.csv " + PSKOV, "v.csv " + VOLOGDA);
        assertThat(forms.history().state().held()).hasSize(1);
    }

    @Test
    void anOldDraftAsksBeforeItReplacesItsForm() throws Exception {
        send("p черновик.csv", PSKOV, "March 2026", 100_000, -500);

        assertThat(counting()).containsExactly("p.csv " + PSKOV, "v.csv " + VOLOGDA);
        assertThat(forms.doubts()).hasSize(1);
    }
}
