/** What senders are sent: receipts for their files, and reminders of their deadlines. */
@NullMarked
package io.landfall.bot.receipt;

import org.jspecify.annotations.NullMarked;
