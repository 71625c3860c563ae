/** The writers of rows as CSV and as workbooks. Internal: it may change in any release. */
@NullMarked
package io.landfall.totals.table;

import org.jspecify.annotations.NullMarked;
