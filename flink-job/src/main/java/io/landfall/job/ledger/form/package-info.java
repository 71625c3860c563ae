/** Checks forms and years to date against the other files of their sender. */
@NullMarked
package io.landfall.job.ledger.form;

import org.jspecify.annotations.NullMarked;
