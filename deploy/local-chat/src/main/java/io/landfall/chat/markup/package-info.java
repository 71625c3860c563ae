/** Formatted text: Telegram's HTML becomes plain text with entities, so that no markup reaches the page. */
@NullMarked
package io.landfall.chat.markup;

import org.jspecify.annotations.NullMarked;
