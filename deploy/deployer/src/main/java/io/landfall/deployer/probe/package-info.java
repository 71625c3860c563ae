/** The file with which a new job proves that it works. */
@NullMarked
package io.landfall.deployer.probe;

import org.jspecify.annotations.NullMarked;
