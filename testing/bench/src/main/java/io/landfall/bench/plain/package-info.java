/** The limit of the machine: a hand-written program without contracts and recovery. */
@NullMarked
package io.landfall.bench.plain;

import org.jspecify.annotations.NullMarked;
