package io.landfall.local.system;

import java.util.List;

/** What the bot has logged about Telegram since its start. */
public record BotLog(List<String> lines) {
    public BotLog {
        lines = List.copyOf(lines);
    }

    /** A start waits for the first request, so that a refused token fails it. It does not wait for an unreachable Telegram. */
    boolean hasStarted() {
        return has("bot: @") || has("bot: without Telegram") || waitsForTelegram();
    }

    /** Whether requests have failed, and the chat has not begun since. */
    public boolean waitsForTelegram() {
        return has("Telegram at ") && !has("bot: @");
    }

    private boolean has(String beginning) {
        return lines.stream().anyMatch(line -> line.contains(" - " + beginning));
    }
}
