/** Finds the versions that commands and corrections mean, and has them processed again. */
@NullMarked
package io.landfall.job.landing.version;

import org.jspecify.annotations.NullMarked;
