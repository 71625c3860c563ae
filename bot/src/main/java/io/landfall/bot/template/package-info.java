/** The workbook that a sender fills in. */
@NullMarked
package io.landfall.bot.template;

import org.jspecify.annotations.NullMarked;
