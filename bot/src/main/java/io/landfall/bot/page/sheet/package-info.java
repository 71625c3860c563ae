/** The page that shows how a file is read, and lets people mark its table. */
@NullMarked
package io.landfall.bot.page.sheet;

import org.jspecify.annotations.NullMarked;
