/** Outgoing messages and events: committed together with the change that caused them, and sent afterwards. */
@NullMarked
package io.landfall.bot.chat.outgoing;

import org.jspecify.annotations.NullMarked;
