/** What a target is, and what all targets use to read parts. */
@NullMarked
package io.landfall.publish.targets;

import org.jspecify.annotations.NullMarked;
