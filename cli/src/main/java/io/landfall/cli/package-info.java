/** The tree of all verbs of {@code ./landfall}. Each group of verbs has a package. */
@NullMarked
package io.landfall.cli;

import org.jspecify.annotations.NullMarked;
