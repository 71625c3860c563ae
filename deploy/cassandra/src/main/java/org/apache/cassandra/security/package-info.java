/** Replaces a class of Cassandra, so that it starts on Java 25. */
package org.apache.cassandra.security;
