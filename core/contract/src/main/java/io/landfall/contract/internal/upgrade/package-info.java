/** What only upgrades from earlier releases need. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.upgrade;

import org.jspecify.annotations.NullMarked;
