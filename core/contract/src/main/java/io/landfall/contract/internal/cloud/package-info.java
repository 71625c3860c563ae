/** Inbox and outbox in a cloud, where each listing is a request. */
@NullMarked
package io.landfall.contract.internal.cloud;

import org.jspecify.annotations.NullMarked;
