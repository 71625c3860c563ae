package io.landfall.chat.telegram;

import java.util.List;

/** The rows of buttons under a message. */
public record InlineKeyboard(List<List<InlineButton>> inlineKeyboard) {
    public InlineKeyboard {
        inlineKeyboard = inlineKeyboard.stream().map(List::copyOf).toList();
    }
}
