/** The pages of datasets: contracts in words, and proposed ones. */
@NullMarked
package io.landfall.bot.page.contracts;

import org.jspecify.annotations.NullMarked;
