/** The list of the files that an earlier release stored, and that lost lines. */
@NullMarked
package io.landfall.bot.upgrade.audit;

import org.jspecify.annotations.NullMarked;
