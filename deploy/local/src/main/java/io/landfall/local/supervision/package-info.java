/** Looks after the local run: restarts, alarms, logs, the daily backup, and the unit for systemd. */
@NullMarked
package io.landfall.local.supervision;

import org.jspecify.annotations.NullMarked;
