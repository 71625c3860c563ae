/** What the owner of a dataset asks first: who has delivered, what is the total, and what needs a person. */
@NullMarked
package io.landfall.bot.page.overview;

import org.jspecify.annotations.NullMarked;
