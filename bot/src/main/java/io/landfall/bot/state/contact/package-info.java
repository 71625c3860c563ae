/** How the senders of a dataset are reached. */
@NullMarked
package io.landfall.bot.state.contact;

import org.jspecify.annotations.NullMarked;
