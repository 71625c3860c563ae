package io.landfall.report.template;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;

/** Reads the parts of people's documents as POI does. The JDK's reader fails on the 64-bit sizes of workbooks that were written as a stream. */
public final class ZipParts {
    private ZipParts() {}

    /** The caller closes the stream. */
    public static ZipArchiveInputStream of(byte[] document) {
        return new ZipArchiveInputStream(new ByteArrayInputStream(document));
    }

    /** Whether a document is a ZIP file that unpacks to more bytes. */
    public static boolean exceed(byte[] document, long maxBytes) throws IOException {
        if (!ZipArchiveInputStream.matches(document, document.length)) {
            return false;
        }
        long left = maxBytes;
        try (ZipArchiveInputStream parts = of(document)) {
            while (left >= 0 && parts.getNextEntry() != null) {
                left -= parts.skip(left + 1);
            }
        }
        return left < 0;
    }
}
