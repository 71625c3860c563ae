package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.mail.MailAccount;
import io.landfall.bot.mail.MailFailures;
import io.landfall.bot.mail.Mails;
import io.landfall.bot.outgoing.Content;
import io.landfall.bot.table.RowsDatabase;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What follows when an SMTP server refuses a command. */
class MailFailuresTest {
    @TempDir
    private Path folder;

    /** Refuses the commands that begin with a text, and accepts all others. */
    private static final class Server implements AutoCloseable {
        final AtomicInteger connections = new AtomicInteger();
        final AtomicInteger accepted = new AtomicInteger();
        volatile Map<String, String> refusals = Map.of();
        private final ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final CompletableFuture<Void> serving =
                CompletableFuture.runAsync(this::serve, task -> new Thread(task).start());

        Server() throws IOException {}

        private void serve() {
            while (!socket.isClosed()) {
                try (Socket client = socket.accept()) {
                    connections.incrementAndGet();
                    talk(
                            new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8)),
                            new PrintStream(client.getOutputStream(), true, StandardCharsets.UTF_8));
                } catch (IOException e) {
                    if (!socket.isClosed()) {
                        throw new UncheckedIOException(e);
                    }
                }
            }
        }

        private void talk(BufferedReader in, PrintStream out) throws IOException {
            out.print("220 ready\r\n");
            boolean inData = false;
            for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
                if (inData && !line.equals(".")) {
                    continue;
                }
                inData = line.equals("DATA");
                Optional<String> refusal = refusals.keySet().stream()
                        .filter(line::startsWith)
                        .findFirst()
                        .map(refusals::get);
                accepted.addAndGet(line.equals(".") && refusal.isEmpty() ? 1 : 0);
                out.print(refusal.orElse(inData ? "354 go on" : "250 ok") + "\r\n");
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
            serving.join();
        }
    }

    private LoneBot bot(String server) {
        return new LoneBot(
                folder,
                URI.create("http://127.0.0.1:1"),
                Optional.empty(),
                new RowsDatabase("", ""),
                new MailAccount(URI.create(server), "wrong", "landfall@example.org", List.of()),
                LoneBot.CHAT);
    }

    /** Queues a mail to each name, and lets five minutes pass; returns how many mails still wait. */
    private static long send(LoneBot lone, String... names) throws InterruptedException {
        Mails mails = lone.bot.parts.mails;
        Stream.of(names)
                .forEach(name -> lone.database.change(transaction ->
                        mails.putTo(transaction, name + "@example.org", "Hello", Content.Text.of("hello"))));
        for (int minute = 0; minute < 5; minute++) {
            mails.sendNext();
            lone.clock.pass(Duration.ofMinutes(1));
        }
        lone.show();
        return lone.database.inTransaction(mails::waiting);
    }

    @Test
    void dropsARefusedMailAndReportsItsAddressOnce() throws Exception {
        try (Server server = new Server();
                LoneBot lone = bot("smtp://127.0.0.1:" + server.socket.getLocalPort())) {
            server.refusals = Map.of("RCPT TO:<gone", "550 5.1.1 no <such> user");
            assertThat(send(lone, "gone", "gone", "north")).isZero();
            assertThat(server.connections).hasValue(3);
            assertThat(server.accepted).hasValue(1);
            assertThat(lone.messenger.shown)
                    .singleElement()
                    .asString()
                    .contains("gone@example.org", "550 5.1.1 no &lt;such&gt; user");

            server.refusals = Map.of(".", "554 looks like spam");
            assertThat(send(lone, "north")).isZero();
            assertThat(lone.database.inTransaction(MailFailures::open)).hasSize(2);

            server.refusals = Map.of();
            send(lone, "gone", "north");
            assertThat(lone.database.inTransaction(MailFailures::open)).isEmpty();
        }
    }

    @Test
    void repeatsAfterATemporaryRefusalAndPausesAfterOneOfTheAccount() throws Exception {
        try (Server server = new Server();
                LoneBot lone = bot("smtp://127.0.0.1:" + server.socket.getLocalPort())) {
            server.refusals = Map.of("RCPT", "451 greylisted");
            assertThat(send(lone, "north")).isOne();
            assertThat(server.connections).hasValue(5);
            assertThat(lone.messenger.shown).isEmpty();

            server.refusals = Map.of("MAIL", "530 authentication required");
            assertThat(send(lone, "south")).isEqualTo(2);
            assertThat(server.connections).hasValue(6);
            assertThat(lone.messenger.shown).singleElement().asString().contains("530", "LANDFALL_MAIL_PASSWORD");

            server.refusals = Map.of();
            lone.clock.pass(Duration.ofHours(1));
            assertThat(send(lone)).isZero();
            assertThat(server.accepted).hasValue(2);
            assertThat(lone.database.inTransaction(MailFailures::open)).isEmpty();
        }
    }
}
