/** The files of a run, made from its seed. */
@NullMarked
package io.landfall.chaos.files;

import org.jspecify.annotations.NullMarked;
