package io.landfall.bot.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class SmtpFailureTest {
    @Test
    void blamesTheAccountForAWrongPassword() throws Exception {
        GreenMail server = new GreenMail(ServerSetup.SMTP.dynamicPort());
        server.start();
        server.setUser("landfall", "right");
        try (Transport transport = Session.getInstance(new Properties()).getTransport("smtp")) {
            assertThatThrownBy(() ->
                            transport.connect("127.0.0.1", server.getSmtp().getPort(), "landfall", "wrong"))
                    .isInstanceOfSatisfying(MessagingException.class, refusal -> {
                        assertThat(SmtpFailure.of(refusal).kind()).isEqualTo(SmtpFailure.Kind.ACCOUNT);
                        assertThat(SmtpFailure.of(refusal).reason()).startsWith("535");
                    });
        } finally {
            server.stop();
        }
    }
}
