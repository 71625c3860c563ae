/** The statement of a file in the terminal, and the warnings about what recommended answers leave out. */
@NullMarked
package io.landfall.cli.statement;

import org.jspecify.annotations.NullMarked;
