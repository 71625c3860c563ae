package io.landfall.report.pdf;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/** The LibreOffice that all tests share, because each new profile costs a further start. */
public final class TestOffice {
    private static final Optional<LibreOffice> INSTALLED = LibreOffice.installed();

    static {
        INSTALLED.ifPresent(office -> Runtime.getRuntime().addShutdownHook(new Thread(() -> close(office))));
    }

    private TestOffice() {}

    /** For tests with the tag {@code heavy}. If it is missing, the test is skipped with the reason; in CI it fails. */
    @SuppressWarnings("SystemOut") // A skipped test must be visible.
    public static LibreOffice office() {
        if (INSTALLED.isEmpty() && !"true".equals(System.getenv("CI"))) {
            String reason =
                    "LibreOffice is missing: install the packages libreoffice-writer-nogui and libreoffice-calc-nogui";
            System.out.println("SKIPPED: " + reason);
            abort(reason);
        }
        return INSTALLED.orElseThrow(() -> new AssertionError(LibreOffice.REMEDY));
    }

    private static void close(LibreOffice office) {
        try {
            office.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
