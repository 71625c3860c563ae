/** Carries out requests in child processes, with limits of time and memory. */
@NullMarked
package io.landfall.drafting.worker;

import org.jspecify.annotations.NullMarked;
