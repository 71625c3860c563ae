/** What the handlers of all commands share. */
@NullMarked
package io.landfall.job.control.order;

import org.jspecify.annotations.NullMarked;
