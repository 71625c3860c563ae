/** Recognises fixed forms, and compares their lines with the contract. */
@NullMarked
package io.landfall.reading.form;

import org.jspecify.annotations.NullMarked;
