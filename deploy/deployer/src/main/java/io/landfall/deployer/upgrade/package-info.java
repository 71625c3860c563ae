/** What only upgrades from earlier releases need. */
@NullMarked
package io.landfall.deployer.upgrade;

import org.jspecify.annotations.NullMarked;
