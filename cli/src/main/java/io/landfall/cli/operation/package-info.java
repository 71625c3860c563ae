/** Verbs for releases and backups. */
@NullMarked
package io.landfall.cli.operation;

import org.jspecify.annotations.NullMarked;
