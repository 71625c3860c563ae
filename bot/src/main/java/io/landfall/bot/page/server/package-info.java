/** The web page, beside the chat: a server, and what all of its pages share. */
@NullMarked
package io.landfall.bot.page.server;

import org.jspecify.annotations.NullMarked;
