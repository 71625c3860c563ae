/** What verbs work with. */
@NullMarked
package io.landfall.cli.context;

import org.jspecify.annotations.NullMarked;
