/** Commands that answer questions and take answers back. */
@NullMarked
package io.landfall.job.control.questions;

import org.jspecify.annotations.NullMarked;
