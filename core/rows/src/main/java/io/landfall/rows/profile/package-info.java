/** Samples the columns of a file while it is stored, so that it can be compared with other files. */
@NullMarked
package io.landfall.rows.profile;

import org.jspecify.annotations.NullMarked;
