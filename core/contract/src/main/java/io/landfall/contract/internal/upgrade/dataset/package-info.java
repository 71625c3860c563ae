/** What contracts may not have until an upgrade is finished. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.upgrade.dataset;

import org.jspecify.annotations.NullMarked;
