/** What the bot knows of each file, from the events of its stages. */
@NullMarked
package io.landfall.bot.state.file;

import org.jspecify.annotations.NullMarked;
