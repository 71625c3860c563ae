/** The web pages of files. */
@NullMarked
package io.landfall.bot.page.file;

import org.jspecify.annotations.NullMarked;
