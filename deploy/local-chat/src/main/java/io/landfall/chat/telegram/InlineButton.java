package io.landfall.chat.telegram;

import java.util.Optional;

/** A button under a message: it either sends its data to the bot or opens a link. */
public record InlineButton(String text, Optional<String> callbackData, Optional<String> url) {}
