/** What a file is made of: its tables, their ranges and its companions, and the manifest that pins them. */
@NullMarked
package io.landfall.engine.inspection;

import org.jspecify.annotations.NullMarked;
