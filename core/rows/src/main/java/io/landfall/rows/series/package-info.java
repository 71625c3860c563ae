/** What a contract says about the identity of rows, and about the order of its files. */
@NullMarked
package io.landfall.rows.series;

import org.jspecify.annotations.NullMarked;
