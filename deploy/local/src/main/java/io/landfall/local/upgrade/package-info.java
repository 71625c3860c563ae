/** What only upgrades from earlier releases need. */
@NullMarked
package io.landfall.local.upgrade;

import org.jspecify.annotations.NullMarked;
