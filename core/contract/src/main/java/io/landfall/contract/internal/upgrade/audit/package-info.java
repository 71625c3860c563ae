/** What the job found in files that were stored without an audit. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.upgrade.audit;

import org.jspecify.annotations.NullMarked;
