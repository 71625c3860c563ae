/** One row in its sheet with its corrections, and the spellings of a column. */
@NullMarked
package io.landfall.bot.page.cell;

import org.jspecify.annotations.NullMarked;
