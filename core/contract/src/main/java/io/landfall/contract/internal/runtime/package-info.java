/** What all processes need of the JVM. Internal: it may change in any release. */
@NullMarked
package io.landfall.contract.internal.runtime;

import org.jspecify.annotations.NullMarked;
