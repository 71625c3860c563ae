/** Reminds senders of their deadlines. */
@NullMarked
package io.landfall.bot.reminder;

import org.jspecify.annotations.NullMarked;
