/** Simulated sources of the samples and examples, and the writer of their tables. */
@NullMarked
package io.landfall.samples;

import org.jspecify.annotations.NullMarked;
