/** Verbs that start, show and stop Landfall. */
@NullMarked
package io.landfall.cli.start;

import org.jspecify.annotations.NullMarked;
