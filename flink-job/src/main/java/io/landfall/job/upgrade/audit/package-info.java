/** Audits the files that were stored without an audit, in the background. */
@NullMarked
package io.landfall.job.upgrade.audit;

import org.jspecify.annotations.NullMarked;
