package io.landfall.bot.page.account;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Logins;
import io.landfall.bot.text.HtmlText;
import java.net.URI;
import java.util.Optional;

/** {@code /web}: a link that logs a person of the chat in to the page. */
record WebLinkCommand(Logins logins, Optional<URI> address, URI local) implements BotCommand {
    @Override
    public String word() {
        return "web";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        HtmlText text = new HtmlText(asked.texts());
        if (address.isEmpty()) {
            return Content.Text.of(text.say("web.local", local.toString()).markup());
        }
        if (asked.chatId() != asked.person().id()) {
            return Content.Text.of(text.say("account.private").markup());
        }
        URI link = address.get()
                .resolve("/login/"
                        + logins.link(transaction, asked.person().id()).text());
        return Content.Text.of(
                text.say("web.link", Logins.LINK.toMinutes(), link.toString()).markup());
    }
}
