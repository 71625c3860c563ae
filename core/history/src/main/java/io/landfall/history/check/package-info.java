/** Checks a whole history: its checks for each file, the audit of its folder, and the trial of a series. */
@NullMarked
package io.landfall.history.check;

import org.jspecify.annotations.NullMarked;
