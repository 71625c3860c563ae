/** Folders on the local disk. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.disk;

import org.jspecify.annotations.NullMarked;
