/** Which rows an address stands for. */
@NullMarked
package io.landfall.bot.state.selection;

import org.jspecify.annotations.NullMarked;
