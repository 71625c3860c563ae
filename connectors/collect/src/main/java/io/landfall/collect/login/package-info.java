/** The admin's logins at other people's brokers and schema registries. */
@NullMarked
package io.landfall.collect.login;

import org.jspecify.annotations.NullMarked;
