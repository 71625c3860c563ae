package io.landfall.report.template;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Removes the times from a ZIP file, so that the same content gives the same bytes. */
public final class TimelessZip {
    private TimelessZip() {}

    /** Copies all entries; the caller closes the target. */
    public static void copy(byte[] zip, OutputStream target) throws IOException {
        ZipOutputStream timeless = new ZipOutputStream(target);
        try (ZipInputStream parts = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry part = parts.getNextEntry(); part != null; part = parts.getNextEntry()) {
                ZipEntry copy = new ZipEntry(part.getName());
                copy.setTime(0);
                timeless.putNextEntry(copy);
                parts.transferTo(timeless);
            }
        }
        timeless.finish();
    }
}
