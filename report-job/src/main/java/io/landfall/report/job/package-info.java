/** Makes one report: chooses its files, runs its queries and writes its documents. */
@NullMarked
package io.landfall.report.job;

import org.jspecify.annotations.NullMarked;
