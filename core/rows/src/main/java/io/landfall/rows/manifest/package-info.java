/** What landing pins about a file, and processing reads. */
@NullMarked
package io.landfall.rows.manifest;

import org.jspecify.annotations.NullMarked;
