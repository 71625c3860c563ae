package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BankExchangeTest {
    private static final String RECEIPT =
            "СекцияДокумент=Ордер\nСумма=70.25\nДатаПоступило=02.04.2026\nНазначениеПлатежа=Итого за\nчай\nКонецДокумента\n";
    private static final String PAYMENT = "СекцияДокумент=Чек\nСумма=20.00\nПлательщикСчет=408\nКонецДокумента\n";
    private static final String STATEMENT =
            file(account(2, 2, "70.25", "0") + account(3, 3, "0", "20") + RECEIPT + PAYMENT);

    private static String account(int from, int to, String received, String paid) {
        return "СекцияРасчСчет\nДатаНачала=0%d.04.2026\nДатаКонца=0%d.04.2026\nРасчСчет=408\nВсегоПоступило=%s\nВсегоСписано=%s\nКонецРасчСчет\n"
                .formatted(from, to, received, paid);
    }

    private static String file(String sections) {
        return "1CClientBankExchange\r\nКодировка=Windows\r\n" + sections + "КонецФайла";
    }

    private static DatasetContract draft(String text) throws IOException {
        return Reading.draft(Reading.file("a.txt", Reading.utf8(text))).contract();
    }

    private static Reading read(String text) throws IOException {
        return Reading.of(draft(text), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1251", "IBM866", "UTF-8", "UTF-16"})
    void readsARowForEachDocumentAndChecksTheTurnovers(String charset) throws IOException {
        Reading reading = Reading.of(draft(STATEMENT), STATEMENT.getBytes(Charset.forName(charset)), Map.of());
        assertThat(reading.rows())
                .containsExactly("Ордер|70.25|2026-04-02|Итого за\nчай|70.25|", "Чек|20.00|||-20.00|408");
        assertThat(reading.notes())
                .containsExactly(
                        "ВсегоПоступило, 70.25, agrees with the documents",
                        "ВсегоСписано, 20, agrees with the documents");
        assertThat(reading.trial().parameters())
                .containsEntry("title.РасчСчет", "408")
                .containsEntry("title.ДатаКонца", "03.04.2026");
    }

    @Test
    void saysThatTheTotalLacksADocumentWithoutADirection() throws IOException {
        assertThat(read(file(RECEIPT + PAYMENT)).notes()).anyMatch(note -> note.contains("date of booking: 1"));
    }

    @Test
    void takesTheAccountFromTheHeaderIfItsBalancesNameNone() throws IOException {
        String balances = account(3, 3, "0", "20").replace("РасчСчет=408\n", "");

        assertThat(read(file("РасчСчет=408\n" + balances + PAYMENT)).rows()).containsExactly("Чек|20.00|408|-20.00");
    }

    @Test
    void draftsTheTypesThatTheNextStatementNeeds() throws IOException {
        DatasetContract contract = draft(file("СекцияДокумент=Чек\nНомер=7\nСумма=20\nДатаСписано=\nКонецДокумента\n"));
        assertThat(Reading.of(
                                contract,
                                file(
                                        "СекцияДокумент=Чек\nНомер=7/А\nСумма=0.55\nДатаСписано=03.05.2026\nКонецДокумента\n"))
                        .rows())
                .containsExactly("Чек|7/А|0.55|2026-05-03|-0.55");
    }

    @Test
    void totalsReceiptsMinusPayments() throws IOException {
        DatasetContract contract = draft(STATEMENT);
        assertThat(contract.overview().sums()).map(contract::titleOf).containsExactly("СуммаСоЗнаком");
        String transfer = PAYMENT.replace("=408", "=408\nПолучательСчет=407");
        assertThat(Reading.of(contract, file("РасчСчет=407\nРасчСчет=408\n" + PAYMENT + transfer))
                        .rows())
                .containsExactly("Чек|20.00|||-20.00|408", "Чек|20.00|||0.00|408");
    }

    @Test
    void countsDaysWithinAStatedPeriodOnce() throws IOException {
        assertThat(read(file(account(1, 9, "0", "20") + account(3, 3, "0", "20") + PAYMENT))
                        .rows())
                .hasSize(1);
    }

    @Test
    void asksIfADocumentIsMissing() throws IOException {
        String lacking = STATEMENT.replace(PAYMENT, "");
        assertThat(Reading.question(draft(STATEMENT), lacking).kind()).isEqualTo(Question.Kind.TOTAL);
        assertThat(Reading.answered(draft(STATEMENT), lacking, 0).rows()).hasSize(1);
    }

    @Test
    void takesNoFieldForTheNewNameOfAnother() throws IOException {
        assertThat(Reading.of(draft(STATEMENT), STATEMENT.replace("ПлательщикСчет", "ПлательщикРасчСчет"))
                        .rows())
                .contains("Чек|20.00|||-20.00|");
        assertThat(Reading.of(draft(STATEMENT), file(account(1, 1, "0", "0"))).rows())
                .isEmpty();
    }

    @Test
    void refusesCutBrokenAndEndlessSections() {
        assertThatThrownBy(() -> read(STATEMENT.replace("КонецФайла", "")))
                .hasMessageContaining("without \"КонецФайла\"");
        assertThatThrownBy(() -> read(file("СекцияДокумент=Чек\n" + PAYMENT))).hasMessageContaining("line 4");
        assertThatThrownBy(() -> read(file("СекцияДокумент=Чек\n" + "x\n".repeat(501))))
                .hasMessageContaining("500 lines");
        assertThatThrownBy(() -> read(file("x".repeat(2 << 20)))).hasMessageContaining("1 MB");
    }
}
