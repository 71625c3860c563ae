/** The values of named figures on the pages. */
@NullMarked
package io.landfall.bot.page.figure;

import org.jspecify.annotations.NullMarked;
