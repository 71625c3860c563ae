/** The manual on the web page, for people who have neither the sources nor the internet. */
@NullMarked
package io.landfall.bot.page.manual;

import org.jspecify.annotations.NullMarked;
