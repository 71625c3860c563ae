/** The web pages of files. */
@NullMarked
package io.landfall.bot.file.page;

import org.jspecify.annotations.NullMarked;
