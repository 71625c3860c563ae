/** The list of commands: their arguments, who may give them, and where they are offered. */
@NullMarked
package io.landfall.contract.command;

import org.jspecify.annotations.NullMarked;
