/** The changes of a dataset as the page and the command line list them. Internal: it carries no promise. */
@NullMarked
package io.landfall.totals.changes;

import org.jspecify.annotations.NullMarked;
