/** Finds files by their names, for commands and uploads. */
@NullMarked
package io.landfall.bot.name;

import org.jspecify.annotations.NullMarked;
