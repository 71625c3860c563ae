/** Fills the bot's tables of files from the state of each dataset and its ledger entries. */
@NullMarked
package io.landfall.bot.state.file.cache;

import org.jspecify.annotations.NullMarked;
