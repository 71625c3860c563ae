/** The receipts that senders get for their files. */
@NullMarked
package io.landfall.bot.notice.receipt;

import org.jspecify.annotations.NullMarked;
