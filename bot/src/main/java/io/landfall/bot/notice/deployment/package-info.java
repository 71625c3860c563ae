/** Redeploys of the streaming job. */
@NullMarked
package io.landfall.bot.notice.deployment;

import org.jspecify.annotations.NullMarked;
