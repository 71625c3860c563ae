/** What the publisher reports to the other parts. Internal: it carries no promise. */
@NullMarked
package io.landfall.contract.internal.publish;

import org.jspecify.annotations.NullMarked;
