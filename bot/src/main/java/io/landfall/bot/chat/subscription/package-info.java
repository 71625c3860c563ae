/** Which chats get messages about which datasets, as people choose. */
@NullMarked
package io.landfall.bot.chat.subscription;

import org.jspecify.annotations.NullMarked;
