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
        "https://Пример.РФ:8443/, https://xn--e1afmkfd.xn--p1ai:8443/",
        "http://data.пример.рф, http://data.xn--e1afmkfd.xn--p1ai",
        "http://[::1]:8000, http://[::1]:8000"
    })
    void writesTheHostAsBrowsersSendIt(String given, String sent) {
        assertThat(of("ADDRESS=" + given).address().orElseThrow()).hasToString(sent);
    }

    @ParameterizedTest
    @CsvSource({
        "ADDRESS=, 127.0.0.1, ''",
        "ADDRESS=http://host:8000, 0.0.0.0, login.plain-http",
        "ADDRESS=http://host LISTEN=127.0.0.1, 127.0.0.1, login.plain-http",
        "ADDRESS=http://localhost:1 LISTEN=::1, ::1, ''",
        "ADDRESS=https://host, 0.0.0.0, login.open-port",
        "ADDRESS=https://host LISTEN=127.0.0.1, 127.0.0.1, ''",
        "ADDRESS=https://host/ LISTEN=127.0.0.1, 127.0.0.1, ''",
        "ADDRESS=https://host/data/ LISTEN=127.0.0.1, 127.0.0.1, login.sub-path",
        "ADDRESS=http://host/data, 0.0.0.0, common.all",
        "ADDRESS=https://host CERTIFICATE=a KEY=b, 0.0.0.0, ''"
    })
    void warnsOfPlainHttpBeyondLoopbackAndOfAPath(String settings, String listen, String warning) {
        assertThat(of(settings).listen()).isEqualTo(listen);
        assertThat(of(settings).warning().map(Message::code).orElse("")).isEqualTo(warning);
    }

    @ParameterizedTest
    @CsvSource({
        "LISTEN=0.0.0.0, has no login",
        "ADDRESS=https://host LISTEN=0.0.0.0:443, must be an IP address",
        "ADDRESS=https://host KEY=b, set both",
        "ADDRESS=http://host CERTIFICATE=a KEY=b, begins with https://",
        "ADDRESS=https://пример..рф, must be http://host:port",
        "ADDRESS=host, must be http://host:port"
    })
    void refusesSettingsThatDoNotFit(String settings, String problem) {
        assertThatThrownBy(() -> of(settings)).hasMessageContaining(problem);
    }
}
