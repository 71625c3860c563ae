/** Who may use Landfall, what they may do, and what they did. */
@NullMarked
package io.landfall.bot.state.person;

import org.jspecify.annotations.NullMarked;
