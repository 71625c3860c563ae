/** The page on which periods are closed and reopened, and held changes are accepted. */
@NullMarked
package io.landfall.bot.page.period;

import org.jspecify.annotations.NullMarked;
