package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BotSettingsTest {
    private static BotSettings with(Map<Setting, String> settings) {
        Map<String, String> environment = new HashMap<>(Map.of(
                Setting.TELEGRAM_TOKEN.variable(), "4711:token",
                Setting.BOT_DATABASE.variable(), "jdbc:postgresql:bot"));
        settings.forEach((setting, value) -> environment.put(setting.variable(), value));
        return BotSettings.of(Settings.of(environment));
    }

    @Test
    void knowsWhereOtherMachinesSeeThePages() {
        assertThat(with(Map.of()).webAddress()).isEmpty();
        assertThat(with(Map.of(Setting.WEB_ADDRESS, "http://10.0.0.1:8000")).webAddress())
                .contains(URI.create("http://10.0.0.1:8000"));
    }

    @Test
    void linksToPagesThatTheReaderCanOpen() {
        assertThat(with(Map.of()).tools()).containsEntry("Flink", URI.create("http://127.0.0.1:18081/"));
        assertThat(with(Map.of(Setting.WEB_ADDRESS, "http://10.0.0.1:8000", Setting.WEBHDFS, "http://namenode:9870"))
                        .tools())
                .containsEntry("Flink", URI.create("http://10.0.0.1:8081/"))
                .containsEntry("Grafana", URI.create("http://10.0.0.1:3000/grafana/"));
    }

    @Test
    void namesEachWrongSetting() {
        Map<Setting, String> wrong = Map.of(
                Setting.WEB_ADDRESS, "host 1",
                Setting.LANGUAGE, "fr",
                Setting.MAIL_SERVER, "mail.example.org",
                Setting.BOT_DATABASE, "jdbc:sqlite:bot",
                Setting.TELEGRAM_ALLOW, "anna");
        assertThatThrownBy(() -> with(wrong))
                .hasMessageContaining("LANDFALL_WEB_ADDRESS: must be http://host:port")
                .hasMessageContaining("LANDFALL_LANGUAGE=fr: must be one of en, ru")
                .hasMessageContaining("LANDFALL_MAIL_SERVER: must be smtp://")
                .hasMessageContaining("LANDFALL_BOT_DATABASE=jdbc:sqlite:bot: must be jdbc:postgresql://")
                .hasMessageContaining("LANDFALL_TELEGRAM_ALLOW: anna is no id");
    }
}
