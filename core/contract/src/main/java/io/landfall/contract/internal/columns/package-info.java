/** How the columns of a dataset change with its files. Internal: it carries no promise. */
@NullMarked
package io.landfall.contract.internal.columns;

import org.jspecify.annotations.NullMarked;
