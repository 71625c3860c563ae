/** What pages ask the worker about a dataset. */
@NullMarked
package io.landfall.bot.page.lookup;

import org.jspecify.annotations.NullMarked;
