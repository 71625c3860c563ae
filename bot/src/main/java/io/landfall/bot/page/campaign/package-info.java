/** The runs of a recording on the page: their list, verdicts, extremes, overlay and summary. */
@NullMarked
package io.landfall.bot.page.campaign;

import org.jspecify.annotations.NullMarked;
