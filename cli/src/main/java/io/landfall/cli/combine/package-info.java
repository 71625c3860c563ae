/** {@code ./landfall combine}: one table from a folder of files, without a running Landfall. */
@NullMarked
package io.landfall.cli.combine;

import org.jspecify.annotations.NullMarked;
