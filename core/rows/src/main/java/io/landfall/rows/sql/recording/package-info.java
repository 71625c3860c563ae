/** The SQL of a recording's time, spikes, phases and limits. It is only text; {@code engine.sql} runs it. */
@NullMarked
package io.landfall.rows.sql.recording;

import org.jspecify.annotations.NullMarked;
