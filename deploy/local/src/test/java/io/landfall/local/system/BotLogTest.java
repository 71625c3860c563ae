package io.landfall.local.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BotLogTest {
    @ParameterizedTest
    @CsvSource({
        "bot: pages at http://127.0.0.1:18092, false, false",
        "bot: without Telegram, true, false",
        "bot: @office_bot for 1 people, true, false",
        "Telegram at http://127.0.0.1:9 doesn't answer, true, true",
        "Telegram at http://127.0.0.1:9 doesn't answer|bot: @office_bot for 1 people, true, false"
    })
    void aStartWaitsOnlyForTheFirstRequestToTelegram(String messages, boolean hasStarted, boolean warns) {
        BotLog log = new BotLog(
                Stream.of(messages.split("[|]")).map("BotMain - "::concat).toList());

        assertThat(log.hasStarted()).isEqualTo(hasStarted);
        assertThat(log.waitsForTelegram()).isEqualTo(warns);
    }
}
