/** The target outbox: workbooks, CSV and Parquet for each file or month. */
@NullMarked
package io.landfall.publish.folder;

import org.jspecify.annotations.NullMarked;
