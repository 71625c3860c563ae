/** The state of the inbox's mount. */
@NullMarked
package io.landfall.bot.notice.mount;

import org.jspecify.annotations.NullMarked;
