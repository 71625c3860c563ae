/** What Flink 2.3 needs to end its process on Java 25. */
@NullMarked
package org.apache.flink.core.security;

import org.jspecify.annotations.NullMarked;
