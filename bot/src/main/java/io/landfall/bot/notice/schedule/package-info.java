/** What is done because it is time: reports on a schedule, and looking for files that should have come. */
@NullMarked
package io.landfall.bot.notice.schedule;

import org.jspecify.annotations.NullMarked;
