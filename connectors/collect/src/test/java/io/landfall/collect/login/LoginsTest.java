package io.landfall.collect.login;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.settings.InvalidSettingsException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "s3cret | near line 1",
                "a:1: {password: [s3cret} | near line 1",
                "s3cret: {user: a, password: b} | <host>:<port>",
                "a:1: | <host>:<port>",
                "a:1: {password: s3cret} | user and password belong together",
                "a:1: {user: s3cret, password: } | password has no value",
                "a:1: {password=s3cret} | its keys must be among",
                "a:1: {user: a, password: s3cret, protocol: SSL} | protocol must be",
                "a:1: {user: a, password: s3cret, mechanism: GSSAPI} | mechanism must be",
                "a:1: {ca: s3cret.pem} | texts of PEM files",
                "a:1: {certificate: a, key: s3cret} | texts of PEM files"
            })
    void explainsAMistakeWithoutRepeatingAValue(String yaml, String remedy) {
        assertThatThrownBy(() -> Logins.of(yaml))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContainingAll("LANDFALL_TOPIC_LOGINS", remedy)
                .hasMessageNotContaining("s3cret");
    }
}
