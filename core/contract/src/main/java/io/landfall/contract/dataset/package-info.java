/** Dataset contracts: reads and validates them, and holds columns, CSV dialect, rules and report. It is one large package because its public types are released, and their parsers are not public. */
@NullMarked
package io.landfall.contract.dataset;

import org.jspecify.annotations.NullMarked;
