/** A proposed dataset in the chat: its name and totals, and the buttons that accept, rename or discard it. */
@NullMarked
package io.landfall.bot.chat.proposal;

import org.jspecify.annotations.NullMarked;
