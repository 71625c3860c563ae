/** How admins let people in, and out again. */
@NullMarked
package io.landfall.bot.chat.people;

import org.jspecify.annotations.NullMarked;
