/** Gives each version of a file its generation. */
@NullMarked
package io.landfall.job.landing.claim;

import org.jspecify.annotations.NullMarked;
