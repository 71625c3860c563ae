/** How the senders of a dataset are reached. */
@NullMarked
package io.landfall.bot.contact;

import org.jspecify.annotations.NullMarked;
