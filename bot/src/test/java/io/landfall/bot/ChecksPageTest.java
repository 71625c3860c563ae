package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.Kind;
import io.landfall.contract.reading.Check.State;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChecksPageTest {
    private static final Check NO_SUMS = new Check(Kind.NO_SUMS_AMONG_ROWS, State.HOLDS);
    private static final Check NOTHING_LEFT = new Check(Kind.NOTHING_LEFT_BEHIND, State.HOLDS);
    private static final List<Check> FAILED =
            List.of(new Check(Kind.OWN_TOTAL, State.FAILS, Message.text("<i>43.51")), NO_SUMS);

    @Test
    void aFileHasOneStateThatOpensToItsChecks(@TempDir Path folder) throws Exception {
        try (LoneBot bot = new LoneBot(folder);
                WebServer server = bot.bot.pages(0)) {
            List<Check> passed = List.of(new Check(Kind.OWN_TOTAL, State.NOT_APPLICABLE), NO_SUMS, NOTHING_LEFT);

            assertThat(page(bot, server, "passed.csv", passed, List.of()))
                    .containsSubsequence("Checks passed", "does not apply", "passed", "no row is a sum of others");
            assertThat(page(bot, server, "amber.csv", FAILED, new CheckList(FAILED).reasons()))
                    .containsSubsequence("It is fine", "A check failed", "not checked", "no figures are left out")
                    .containsOnlyOnce("&lt;i&gt;43.51");
            assertThat(page(bot, server, "confirmed.csv", FAILED, List.of()))
                    .containsSubsequence("A check failed", "&lt;i&gt;43.51")
                    .doesNotContain("It is fine");
            assertThat(page(bot, server, "old.csv", List.of(), List.of()))
                    .contains("Not checked")
                    .doesNotContain(">passed<");
        }
    }

    private static String page(LoneBot bot, WebServer server, String name, List<Check> checks, List<Message> notes)
            throws Exception {
        FileRef file = TestEvents.file(name);
        bot.job
                .history(file.dataset())
                .seal(TestHistory.entry(file, "", 12, TestEvents.BEGIN)
                        .checks(checks)
                        .codedNotes(notes)
                        .build());
        bot.job.follow(file.dataset());
        try (InputStream page = URI.create("http://127.0.0.1:" + server.port() + "/files/" + file.key())
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
