/** Main classes of the command line, under their released names. */
@NullMarked
package io.landfall.local.command;

import org.jspecify.annotations.NullMarked;
