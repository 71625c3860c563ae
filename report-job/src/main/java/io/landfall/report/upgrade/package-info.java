/** What only upgrades from earlier releases need. */
@NullMarked
package io.landfall.report.upgrade;

import org.jspecify.annotations.NullMarked;
