package io.landfall.contract.internal.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a PEM file that may have been saved on Windows, or joined from several such files. */
public final class PemText {
    private PemText() {}

    /** PEM is ASCII. Leaving out all other bytes removes byte order marks at any place, and the zeros of UTF-16. */
    public static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1).replaceAll("[^\\x01-\\x7F]", "");
    }
}
