/** What landing pins about a file, and processing reads. */
@NullMarked
package io.landfall.engine.manifest;

import org.jspecify.annotations.NullMarked;
