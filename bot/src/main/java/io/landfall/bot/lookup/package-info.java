/** What pages ask the worker about a dataset. */
@NullMarked
package io.landfall.bot.lookup;

import org.jspecify.annotations.NullMarked;
