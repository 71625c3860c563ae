/** What only upgrades from earlier releases need. */
@NullMarked
package io.landfall.publish.upgrade;

import org.jspecify.annotations.NullMarked;
