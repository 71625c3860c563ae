/** The link of a sender, which opens their own page and nothing else. */
@NullMarked
package io.landfall.bot.page.link;

import org.jspecify.annotations.NullMarked;
