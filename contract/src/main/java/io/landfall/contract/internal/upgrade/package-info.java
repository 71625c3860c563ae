/** How the parts agree that an upgrade is finished. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.upgrade;

import org.jspecify.annotations.NullMarked;
