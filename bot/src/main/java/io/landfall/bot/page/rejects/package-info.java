/** The page on which rejected rows are corrected or dropped. */
@NullMarked
package io.landfall.bot.page.rejects;

import org.jspecify.annotations.NullMarked;
