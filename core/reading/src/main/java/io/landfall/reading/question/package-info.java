/** The catalogue of questions. The kind, subject and scope of a question make its id, which stored answers name: they never change. */
@NullMarked
package io.landfall.reading.question;

import org.jspecify.annotations.NullMarked;
