/** The page with the changes of a dataset, and what people do with a change or a version. */
@NullMarked
package io.landfall.bot.page.history;

import org.jspecify.annotations.NullMarked;
