/** The chat message of each file, which moves forward with its stages, and its buttons. */
@NullMarked
package io.landfall.bot.chat.file;

import org.jspecify.annotations.NullMarked;
