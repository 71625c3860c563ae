/** Finds files by their names, for commands and uploads. */
@NullMarked
package io.landfall.bot.state.name;

import org.jspecify.annotations.NullMarked;
