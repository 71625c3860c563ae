/** Services that are down or keep failing. */
@NullMarked
package io.landfall.bot.notice.service;

import org.jspecify.annotations.NullMarked;
