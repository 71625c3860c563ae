/** Commands about the files of a dataset. */
@NullMarked
package io.landfall.job.control.files;

import org.jspecify.annotations.NullMarked;
