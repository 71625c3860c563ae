package io.landfall.rows.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RejectionMessagesTest {

    private static Column column(ColumnType type) {
        Optional<BigDecimal> bound = Optional.of(BigDecimal.TEN);
        return new Column(
                "speed", "v", type, true, Optional.of("a+"), bound, bound, List.of("a", "b"), Optional.empty(), "v");
    }

    /** People read the reasons in their language. */
    @Test
    void haveARussianTranslationEach() {
        RejectionMessages messages = new RejectionMessages(CsvDialect.of("windows-1251", ';', '"', 0, ',', List.of()));
        List<Message> all = new ArrayList<>(List.of(messages.columns(3, 4), messages.quoting()));
        for (String rule : List.of("required", "minimum", "maximum", "pattern", "enum", "encoding")) {
            all.add(messages.of(column(new ColumnType.Int64()), rule, "x y"));
        }
        for (ColumnType type : List.of(
                new ColumnType.Text(),
                new ColumnType.Int64(),
                new ColumnType.Float64(),
                new ColumnType.Decimal(9, 2),
                new ColumnType.Bool(List.of("да"), List.of("нет")),
                new ColumnType.Date("dd.MM.yyyy"),
                new ColumnType.Time("HH:mm"),
                new ColumnType.Timestamp("dd.MM.yyyy HH:mm", ""))) {
            all.add(messages.of(column(type), "type", "x y"));
        }
        assertThat(all)
                .allSatisfy(message -> assertThat(message.in("ru"))
                        .containsPattern("[а-я]{2}")
                        .doesNotContainPattern("[a-z]{2,} [a-z]{2,}"));
        assertThat(messages.of(column(new ColumnType.Float64()), "type", "3o5").in("ru"))
                .isEqualTo("«v»: «3o5» – не число вида 12,5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "yyyy-MM-dd; soon; 2026-01-31; 31.01.2026",
                "yyyy-MM-dd | MM/dd/yyyy; 31.04.2026; 2026-01-31; 31.01.2026",
                "yyyy-MM-dd; 30.04.2026; 2026-01-31; 2026-01-31",
                "MM/dd/yy; soon; 01/31/26; 01/31/26",
                "d MMMM yyyy; soon; 31 January 2026; 31 января 2026",
                "yyyy-MM-dd'T'HH:mm:ss; soon; 2026-01-31 14:30:00; 31.01.2026 14:30:00",
                "epoch-seconds; soon; 1769859000; 1769859000"
            })
    void showAnExampleInPlaceOfAFormat(String format, String value, String english, String russian) {
        ColumnType type =
                format.matches(".*(HH|epoch).*") ? new ColumnType.Timestamp(format, "") : new ColumnType.Date(format);
        Message reason = new RejectionMessages(CsvDialect.DEFAULT).of(column(type), "type", value);
        assertThat(reason.english()).endsWith("such as " + english);
        assertThat(reason.in("ru")).endsWith((type instanceof ColumnType.Date ? "по образцу " : "вида ") + russian);
    }
}
