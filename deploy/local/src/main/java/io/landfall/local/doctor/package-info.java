/** Checks what an installation on one machine needs. */
@NullMarked
package io.landfall.local.doctor;

import org.jspecify.annotations.NullMarked;
