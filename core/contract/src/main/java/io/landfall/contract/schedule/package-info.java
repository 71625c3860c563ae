/** What happens at certain times: reports on a schedule, and files that are expected. */
@NullMarked
package io.landfall.contract.schedule;

import org.jspecify.annotations.NullMarked;
