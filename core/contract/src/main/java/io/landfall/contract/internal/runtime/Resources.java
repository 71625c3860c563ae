package io.landfall.contract.internal.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Properties;

/** Reads the files that lie beside a class in its jar. A failure is a defect of the installation, and so unchecked. */
public final class Resources {
    private Resources() {}

    /** Empty if there is no such file. */
    public static Optional<byte[]> find(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + name, e);
        }
    }

    public static byte[] bytes(Class<?> owner, String name) {
        return find(owner, name).orElseThrow(() -> new IllegalStateException("the program lacks its file " + name));
    }

    public static String text(Class<?> owner, String name) {
        return new String(bytes(owner, name), StandardCharsets.UTF_8);
    }

    /** Parses a file of properties in UTF-8. */
    public static Properties properties(byte[] content) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(new String(content, StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }
}
