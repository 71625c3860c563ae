/** The open questions of files, and how people answer them on the page and in the chat. */
@NullMarked
package io.landfall.bot.question;

import org.jspecify.annotations.NullMarked;
