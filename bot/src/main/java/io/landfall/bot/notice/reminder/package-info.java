/** Reminds senders of their deadlines. */
@NullMarked
package io.landfall.bot.notice.reminder;

import org.jspecify.annotations.NullMarked;
