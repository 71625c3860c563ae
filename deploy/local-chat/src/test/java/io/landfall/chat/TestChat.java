package io.landfall.chat;

import io.landfall.chat.botapi.SimulatedError;
import io.landfall.chat.http.Upload;
import io.landfall.chat.room.Room;
import io.landfall.chat.room.StoredFile;
import io.landfall.chat.telegram.Message;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The local chat inside a test.
 *
 * <p>A test of a bot embeds it, points the bot to {@link #address} with its token, and acts as a user:
 *
 * <pre>{@code
 * try (TestChat chat = TestChat.start(0, folder, "local")) {
 *     // … start the bot with the Bot API at chat.address() and the token "local" …
 *     chat.sendAsUser(ChatServer.YOU, "/start");
 *     Message hello = chat.awaitMessage(ChatServer.YOU, m -> m.from().isBot(), Duration.ofSeconds(10));
 *     chat.press(ChatServer.YOU, hello.messageId(), "files");
 *     List<Message> all = chat.messages(ChatServer.YOU);
 * }
 * }</pre>
 */
public final class TestChat implements Closeable {
    private final ChatServer server;
    private final Room room;

    private TestChat(ChatServer server) {
        this.server = server;
        this.room = server.room();
    }

    /** See {@link ChatServer#start(int, Path, String)}. */
    public static TestChat start(int port, Path data, String token) throws IOException {
        return new TestChat(ChatServer.start(port, data, token));
    }

    public int port() {
        return server.port();
    }

    public URI address() {
        return server.address();
    }

    public int pendingUpdates() {
        return server.pendingUpdates();
    }

    public Message sendAsUser(long userId, String text) {
        return server.sendAsUser(userId, text);
    }

    public Message sendAsUser(long userId, String name, byte[] content) {
        return ChatServer.perform(() -> {
            Path incoming = Files.write(room.incomingFile(), content);
            return room.sendAsUser(userId, room.keep(new Upload(incoming, name, "")));
        });
    }

    /** Presses an inline button of a message as one of the users. Returns the id of the callback query. */
    public String press(long userId, int messageId, String data) {
        return ChatServer.perform(() -> room.press(userId, messageId, data));
    }

    /** All messages of a chat as they are now, oldest first. */
    public List<Message> messages(long chatId) {
        return room.messages(chatId);
    }

    /**
     * Waits until a message of a chat is as wanted; it may be there already.
     *
     * @throws IllegalStateException if there is none in time; its message lists the messages
     */
    public Message awaitMessage(long chatId, Predicate<Message> wanted, Duration longest) throws InterruptedException {
        long begin = System.nanoTime();
        while (true) {
            Optional<Message> found = messages(chatId).stream().filter(wanted).findFirst();
            if (found.isPresent()) {
                return found.get();
            }
            if (System.nanoTime() - begin > longest.toNanos()) {
                throw new IllegalStateException(
                        "no such message within %s; there are %s".formatted(longest, messages(chatId)));
            }
            Thread.sleep(5);
        }
    }

    /** Where the bytes of a document are; absent if no file has this id. */
    public Optional<Path> file(String fileId) {
        Optional<StoredFile> file = room.file(fileId);
        return file.map(room::path);
    }

    /** Lets the next calls of the Bot API fail. */
    public void simulate(SimulatedError simulatedError) {
        server.botApi().simulate(simulatedError);
    }

    /** The next calls of a method are answered with 429. */
    public static SimulatedError tooManyRequests(String method, int retryAfter, int times) {
        return new SimulatedError(Optional.of(method), 429, retryAfter, times);
    }

    /** The next calls of a method fail with a status such as 500. */
    public static SimulatedError failing(String method, int errorCode, int times) {
        return new SimulatedError(Optional.of(method), errorCode, 0, times);
    }

    /** The next calls of a method are carried out, but the connection is cut before the answer. */
    public static SimulatedError lostAnswers(String method, int times) {
        return new SimulatedError(Optional.of(method), 0, 0, times);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
