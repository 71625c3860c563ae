/** The owner's pages about senders: who has delivered, and how each is reached. */
@NullMarked
package io.landfall.bot.page.sender;

import org.jspecify.annotations.NullMarked;
