/** Avro object containers. */
@NullMarked
package io.landfall.format.avro;

import org.jspecify.annotations.NullMarked;
