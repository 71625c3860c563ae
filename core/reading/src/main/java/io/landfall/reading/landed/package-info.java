/** What landing has found out about a file: its header, its layout and its date. */
@NullMarked
package io.landfall.reading.landed;

import org.jspecify.annotations.NullMarked;
