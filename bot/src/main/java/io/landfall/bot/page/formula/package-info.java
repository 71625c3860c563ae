/** The page for formulas, rules, steps and limits. */
@NullMarked
package io.landfall.bot.page.formula;

import org.jspecify.annotations.NullMarked;
