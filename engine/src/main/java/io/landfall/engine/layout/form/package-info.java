/** Recognises fixed forms, and compares their lines with the contract. */
@NullMarked
package io.landfall.engine.layout.form;

import org.jspecify.annotations.NullMarked;
