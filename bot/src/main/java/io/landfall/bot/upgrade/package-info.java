/** What only upgrades from earlier releases need. */
@NullMarked
package io.landfall.bot.upgrade;

import org.jspecify.annotations.NullMarked;
