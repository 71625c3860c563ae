/** Proposes contracts from files. {@code TableDraft} runs the steps: value, sample, column, series and total. */
@NullMarked
package io.landfall.drafting.draft;

import org.jspecify.annotations.NullMarked;
