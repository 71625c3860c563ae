/** The statement of a file, a period or a folder: the figures in the files, what was left out, and what counts. */
@NullMarked
package io.landfall.totals.statement;

import org.jspecify.annotations.NullMarked;
