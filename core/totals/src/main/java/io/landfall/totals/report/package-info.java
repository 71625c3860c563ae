/** What a report was calculated from, and which later changes outdate it. */
@NullMarked
package io.landfall.totals.report;

import org.jspecify.annotations.NullMarked;
