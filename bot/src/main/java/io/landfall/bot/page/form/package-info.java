/** The pages on which people build, schedule, download and upload report forms. */
@NullMarked
package io.landfall.bot.page.form;

import org.jspecify.annotations.NullMarked;
