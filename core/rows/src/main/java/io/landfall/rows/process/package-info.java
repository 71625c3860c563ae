/** Child processes for work that must be killable. */
@NullMarked
package io.landfall.rows.process;

import org.jspecify.annotations.NullMarked;
