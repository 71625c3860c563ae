/** Child processes for work that must be killable. */
@NullMarked
package io.landfall.engine.process;

import org.jspecify.annotations.NullMarked;
