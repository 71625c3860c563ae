/** The lines and figures of a built report, for its preview and its documents alike. */
@NullMarked
package io.landfall.totals.plan;

import org.jspecify.annotations.NullMarked;
