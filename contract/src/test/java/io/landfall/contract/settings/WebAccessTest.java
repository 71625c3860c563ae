package io.landfall.contract.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.message.Message;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebAccessTest {
    private static WebAccess of(String settings) {
        return WebAccess.of(Settings.of(Stream.of(settings.split(" ", -1))
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(each -> "LANDFALL_WEB_" + each[0], each -> each[1]))));
    }

    @ParameterizedTest
    @CsvSource({
        "ADDRESS=, 127.0.0.1, ''",
        "ADDRESS=http://host:8000, 0.0.0.0, login.plain-http",
        "ADDRESS=http://host LISTEN=127.0.0.1, 127.0.0.1, login.plain-http",
        "ADDRESS=http://localhost:1 LISTEN=::1, ::1, ''",
        "ADDRESS=https://host, 0.0.0.0, login.open-port",
        "ADDRESS=https://host LISTEN=127.0.0.1, 127.0.0.1, ''",
        "ADDRESS=https://host CERTIFICATE=a KEY=b, 0.0.0.0, ''"
    })
    void warnsOfPlainHttpBeyondLoopback(String settings, String listen, String warning) {
        assertThat(of(settings).listen()).isEqualTo(listen);
        assertThat(of(settings).warning().map(Message::code).orElse("")).isEqualTo(warning);
    }

    @ParameterizedTest
    @CsvSource({
        "LISTEN=0.0.0.0, has no login",
        "ADDRESS=https://host LISTEN=0.0.0.0:443, must be an IP address",
        "ADDRESS=https://host KEY=b, set both",
        "ADDRESS=http://host CERTIFICATE=a KEY=b, begins with https://",
        "ADDRESS=host, must be http://host:port"
    })
    void refusesSettingsThatDoNotFit(String settings, String problem) {
        assertThatThrownBy(() -> of(settings)).hasMessageContaining(problem);
    }
}
