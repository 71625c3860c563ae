/** Marks in people's words for a Word or Excel form. The page and the report share their grammar and their values. */
@NullMarked
package io.landfall.contract.internal.form;

import org.jspecify.annotations.NullMarked;
