package io.landfall.chaos.load;

import io.landfall.chaos.system.ChaosSystem;
import io.landfall.chat.ChatServer;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.internal.runtime.Polling;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.kafka.EventReader;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Commands that a person gives in a chat while Telegram behaves badly. Each must reach Kafka once. */
public final class CommandsLoad implements Load {
    /** The process that takes them. */
    public static final String BOT = "bot";

    private static final String DATASET = "chaos-";
    private static final int ONE_IN = 5;
    private static final Duration GLANCE = Duration.ofMillis(100);

    private final ChaosSystem system;
    private final int commands;
    private final Duration patience;
    private final ChatServer chat;
    private final ShakyTelegram telegram;
    private final Map<String, Set<String>> published = new TreeMap<>();
    private int sent;
    private int pollers;

    /**
     * Opens the chat where the system expects the local one.
     *
     * @param patience how long the bot may take to come back, and to publish the last command
     */
    public CommandsLoad(ChaosSystem system, int commands, Duration patience) throws IOException {
        this.system = system;
        this.commands = commands;
        this.patience = patience;
        LocalSettings settings = system.system().settings();
        this.chat = ChatServer.start(0, settings.var("chat"), LocalSettings.CHAT_TOKEN);
        this.telegram = new ShakyTelegram(settings.port(Setting.PORT_CHAT).port(), chat.address());
    }

    @Override
    public void feed(int part, int parts) throws IOException, InterruptedException {
        awaitReady();
        switch (part % ONE_IN) {
            case 1 -> telegram.spoil();
            case 2 -> telegram.fall();
            case 3 -> pollToo();
            default -> {}
        }
        int until = (int) ((long) commands * (part + 1) / parts);
        for (; sent < until; sent++) {
            chat.sendAsUser(ChatServer.YOU, "/accept " + DATASET + sent);
        }
    }

    /** Another process uses the same token. */
    private void pollToo() throws IOException, InterruptedException {
        pollers++;
        HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(
                                        URI.create(chat.address() + "bot" + LocalSettings.CHAT_TOKEN + "/getUpdates"))
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
    }

    private void awaitReady() throws IOException, InterruptedException {
        if (!Polling.until(patience, GLANCE, () -> system.supervisor().isReady(BOT))) {
            throw new IOException("the bot is not back after " + patience.toSeconds() + " s");
        }
    }

    /** Waits for what is missing, and then until the bot has taken all that Telegram has for it. */
    @Override
    public List<String> wrong() throws IOException, InterruptedException {
        awaitReady();
        long deadline = System.nanoTime() + patience.toNanos();
        try (EventReader events =
                new EventReader(system.system().settings().bootstrapServers(), List.of(EventType.COMMAND))) {
            while ((published.size() < commands || chat.pendingUpdates() > 0) && System.nanoTime() < deadline) {
                events.next(GLANCE).forEach(event -> {
                    if (event.data() instanceof EventData.Command command) {
                        String dataset = command.arguments().getOrDefault("dataset", "");
                        if (dataset.startsWith(DATASET)) {
                            published
                                    .computeIfAbsent(dataset, any -> new TreeSet<>())
                                    .add(event.id());
                        }
                    }
                });
            }
        }
        List<String> wrong = new ArrayList<>();
        published.forEach((dataset, ids) -> {
            if (ids.size() > 1) {
                wrong.add("the command for " + dataset + " was published as " + ids);
            }
        });
        if (published.size() < commands) {
            wrong.add("%d of %d commands were not published".formatted(commands - published.size(), commands));
        }
        return wrong;
    }

    @Override
    public String amount() {
        return "commands=%d second-pollers=%d %s".formatted(commands, pollers, telegram.inWords());
    }

    @Override
    public void close() throws IOException {
        telegram.close();
        chat.close();
    }
}
