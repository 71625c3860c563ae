/** Marks in people's words for a Word or Excel form. The page and the report share their grammar and their values. */
@NullMarked
package io.landfall.totals.mark;

import org.jspecify.annotations.NullMarked;
