/** The remarks beside a total, such as a missing sender or a file in doubt. */
@NullMarked
package io.landfall.totals.remark;

import org.jspecify.annotations.NullMarked;
