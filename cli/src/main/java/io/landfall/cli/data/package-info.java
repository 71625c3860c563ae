/** Verbs for files and rows. */
@NullMarked
package io.landfall.cli.data;

import org.jspecify.annotations.NullMarked;
