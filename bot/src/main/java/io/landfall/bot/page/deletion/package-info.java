/** Deleting a dataset: its page, and what the bot hides and forgets. */
@NullMarked
package io.landfall.bot.page.deletion;

import org.jspecify.annotations.NullMarked;
