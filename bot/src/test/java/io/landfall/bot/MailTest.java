package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import io.landfall.bot.mail.MailAccount;
import io.landfall.chat.TestChat;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.event.StageEvent;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reports and alarms reach people by e-mail, through a real SMTP server. */
class MailTest {
    private static final String HELLO = "2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824";

    private final GreenMail server =
            new GreenMail(ServerSetup.SMTP.dynamicPort().startTlsEnabled(false));

    @TempDir
    private Path folder;

    @BeforeEach
    void starts() {
        server.start();
    }

    @AfterEach
    void stops() {
        server.stop();
    }

    @Test
    void bringsReportsAndAlarmsToEveryAddress() throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("outbox")).resolve("report.pdf"), "hello");
        MailAccount account = new MailAccount(
                URI.create("smtp://127.0.0.1:" + server.getSmtp().getPort()),
                "",
                "landfall@example.org",
                List.of("office@example.org"));
        assertThat(account.problems()).isEmpty();
        try (TestChat chat = TestChat.start(0, folder.resolve("chat"), "local");
                RunningBot bot = RunningBot.start(chat.address(), folder, Optional.of(account))) {
            assertThat(bot.post("/system/mail/add", "address=lab%40example.org"))
                    .contains("lab@example.org");
            assertThat(bot.post("/system/mail/add", "address=office")).contains("not an address");
            bot.take(
                    mount(MountState.DEAD, 1),
                    mount(MountState.DEAD, 2),
                    mount(MountState.LIVE, 3),
                    TestEvents.ready(
                            Optional.empty(),
                            List.of(new EventData.Document("pdf", "report.pdf", 5, HELLO)),
                            Optional.empty()));
            assertThat(server.waitForIncomingEmail(60_000, 6)).isTrue();
        }
        List<MimeMessage> received = Stream.of(server.getReceivedMessages())
                .filter(message ->
                        GreenMailUtil.getAddressList(recipients(message)).equals("office@example.org"))
                .toList();

        assertThat(received)
                .extracting(MimeMessage::getSubject)
                .containsExactly("Landfall: Inbox 🔴 gone", "Landfall: Inbox 🟢 live", "Climate summary 2012");
        Multipart report = (Multipart) received.get(2).getContent();
        assertThat(report.getBodyPart(0).getContent().toString()).contains("Daily climate");
        assertThat(report.getBodyPart(1).getFileName()).isEqualTo("Climate summary 2012.pdf");
        assertThat(report.getBodyPart(1).getInputStream()).hasContent("hello");
    }

    private static jakarta.mail.Address[] recipients(MimeMessage message) {
        try {
            return message.getAllRecipients();
        } catch (jakarta.mail.MessagingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static StageEvent mount(MountState state, int second) {
        return new StageEvent(
                "mount-" + second,
                "var/inbox",
                StageEvent.FLINK_JOB,
                TestEvents.BEGIN.plusSeconds(second),
                0,
                new EventData.MountChanged("var/inbox", state, "seen"));
    }
}
