package io.landfall.contract.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutboundProxyTest {
    private static OutboundProxy proxy(String address) {
        return OutboundProxy.of(Settings.of(Map.of(
                        "LANDFALL_PROXY", address,
                        "LANDFALL_PROXY_PASSWORD", "open sesame",
                        "LANDFALL_NO_PROXY", "Office.example, .lan, registry:8081")))
                .orElseThrow();
    }

    @Test
    void writesTheLoginAsInTheExampleOfRfc7617() {
        OutboundProxy proxy = proxy("http://Aladdin@proxy.example:3128");
        assertThat(proxy.authorization()).contains("Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==");
        assertThat(proxy).hasToString("http://proxy.example:3128");
    }

    @Test
    void exemptsThisMachineAndWholeDomains() {
        OutboundProxy proxy = proxy("socks5://proxy.example:1080");
        assertThat(List.of("127.0.0.1", "office.example", "api.OFFICE.example", "a.lan", "registry"))
                .noneMatch(proxy::isUsedFor);
        assertThat(List.of("backoffice.example", "plan", "127.0.0.2")).allMatch(proxy::isUsedFor);
    }

    @Test
    void refusesOtherAddressesWithoutRepeatingThem() {
        for (String address : List.of("http://me:s3cret@proxy:1", "proxy:3128", "http://proxy", "http://proxy:70000")) {
            assertThatThrownBy(() -> proxy(address))
                    .isInstanceOf(InvalidSettingsException.class)
                    .hasMessageContaining("LANDFALL_PROXY_PASSWORD")
                    .hasMessageNotContaining("s3cret");
        }
    }
}
