/** Settings from environment variables. They are parsed once, and all errors are reported together. */
@NullMarked
package io.landfall.contract.settings;

import org.jspecify.annotations.NullMarked;
