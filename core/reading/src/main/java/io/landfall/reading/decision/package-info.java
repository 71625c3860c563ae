/** Settles what is ambiguous by a given answer, or raises a question. */
@NullMarked
package io.landfall.reading.decision;

import org.jspecify.annotations.NullMarked;
