/** A period of a dataset in the chat: its totals, its statement, its reports, and closing it. */
@NullMarked
package io.landfall.bot.chat.period;

import org.jspecify.annotations.NullMarked;
