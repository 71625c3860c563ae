package io.landfall.contract.internal.disk;

import java.io.IOException;

/** A supplier that reads or writes files, and so may fail. */
@FunctionalInterface
public interface IoSupplier<T> {
    T get() throws IOException;
}
