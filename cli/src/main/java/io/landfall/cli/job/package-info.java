/** Verbs that send a command to the streaming job or the deployer. */
@NullMarked
package io.landfall.cli.job;

import org.jspecify.annotations.NullMarked;
