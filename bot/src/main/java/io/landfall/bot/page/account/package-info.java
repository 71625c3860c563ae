/** Logins to the web page: by a password, or by a link of the chat. */
@NullMarked
package io.landfall.bot.page.account;

import org.jspecify.annotations.NullMarked;
