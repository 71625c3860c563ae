/** What people look at in a file, as requests for the worker. */
@NullMarked
package io.landfall.drafting.preview;

import org.jspecify.annotations.NullMarked;
