/** Questions about the rows that count. */
@NullMarked
package io.landfall.bot.state.table;

import org.jspecify.annotations.NullMarked;
