/** The rows of a dataset, added up by sender and period. */
@NullMarked
package io.landfall.bot.state.totals;

import org.jspecify.annotations.NullMarked;
