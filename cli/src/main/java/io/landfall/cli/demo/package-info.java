/** Follows the samples through a running system. */
@NullMarked
package io.landfall.cli.demo;

import org.jspecify.annotations.NullMarked;
