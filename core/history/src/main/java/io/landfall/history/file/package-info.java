/** Finds the state of a file by its path, and the files that a new contract has outdated. */
@NullMarked
package io.landfall.history.file;

import org.jspecify.annotations.NullMarked;
