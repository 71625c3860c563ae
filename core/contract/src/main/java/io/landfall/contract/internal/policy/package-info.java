/** What a doubt does under a contract. Internal: it carries no promise. */
@NullMarked
package io.landfall.contract.internal.policy;

import org.jspecify.annotations.NullMarked;
