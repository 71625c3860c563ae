/** The page Rows: the rows of a dataset in a grid, with their totals and downloads. */
@NullMarked
package io.landfall.bot.page.rows;

import org.jspecify.annotations.NullMarked;
