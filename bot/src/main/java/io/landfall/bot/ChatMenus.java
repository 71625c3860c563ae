package io.landfall.bot;

import io.landfall.bot.chat.telegram.UnreachableException;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Telegram's menus. Everyone sees the day's commands; admins also see those for people, in their own chats. */
final class ChatMenus {
    private static final Logger LOG = LoggerFactory.getLogger(ChatMenus.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);

    private final Bot bot;
    private final Display telegram;

    /** Those whose chats have the menu of admins. */
    private final Set<Long> shown = new HashSet<>();

    /** Fills one menu. */
    @FunctionalInterface
    interface Display {
        void showMenu(Map<String, String> commands, Optional<String> language, Optional<Long> chat)
                throws UnreachableException;
    }

    ChatMenus(Bot bot, Display telegram) {
        this.bot = bot;
        this.telegram = telegram;
    }

    /** Fills all menus; returns true. */
    boolean showAll() throws UnreachableException {
        show(Role.SENDER, Optional.empty());
        showChanged();
        return true;
    }

    /** Changes the menus of those who have become admins, or no longer are. Returns when to do it again. */
    Duration followRoles() {
        try {
            showChanged();
            return INTERVAL;
        } catch (UnreachableException e) {
            LOG.warn("a menu can't be changed, and is retried: {}", e.getMessage());
            return AFTER_FAILURE;
        }
    }

    private void showChanged() throws UnreachableException {
        List<Long> admins = bot.parts.database.inTransaction(bot.parts.persons::admins);
        for (long admin : admins) {
            if (!shown.contains(admin)) {
                show(Role.ADMIN, Optional.of(admin));
                shown.add(admin);
            }
        }
        for (long former : List.copyOf(shown)) {
            if (!admins.contains(former)) {
                show(Role.SENDER, Optional.of(former));
                shown.remove(former);
            }
        }
    }

    private void show(Role role, Optional<Long> chat) throws UnreachableException {
        for (String language : Texts.LANGUAGES) {
            Optional<String> audience =
                    Optional.of(language).filter(other -> !other.equals(bot.parts.settings.language()));
            telegram.showMenu(bot.menu(role, Texts.in(language)), audience, chat);
        }
    }
}
