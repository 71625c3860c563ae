/** What the bot and a backup agree on. */
@NullMarked
package io.landfall.contract.internal.backup;

import org.jspecify.annotations.NullMarked;
