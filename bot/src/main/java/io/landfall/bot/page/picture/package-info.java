/** Charts and totals of a file or a dataset, from its current rows in PostgreSQL. */
@NullMarked
package io.landfall.bot.page.picture;

import org.jspecify.annotations.NullMarked;
