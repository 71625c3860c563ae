package io.landfall.report.marks;

import io.landfall.contract.form.saved.FormVersion;
import java.util.regex.Pattern;

/**
 * What the reports of an uploaded form are called.
 *
 * @param title of the form
 * @param isAsReleased true for a form without an occasion, as release 1.3 saved them. Programs may look for its documents by name.
 */
public record ReportName(String title, boolean isAsReleased) {
    /** The ending of a file, and that of its compression. A number, as in "load 1.5", is none. */
    private static final Pattern ENDING = Pattern.compile("(?i)(?<=[^/])\\.[a-z][a-z0-9]{1,7}(\\.(gz|zst|bz2|xz))?$");

    public static ReportName of(FormVersion version) {
        return new ReportName(version.title(), version.schedule().occasion().isEmpty());
    }

    /** "Memo, March 2026". */
    String about(String subject) {
        return title + ", " + subject;
    }

    /** "Flight 16, Protocol" for the file {@code Flight 16.zip}. */
    String ofRun(String file) {
        return isAsReleased ? about(file) : ENDING.matcher(file).replaceFirst("") + ", " + title;
    }
}
