package io.landfall.report.pdf;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints documents and workbooks as PDF with LibreOffice, so that both look alike. Each document has a process of its own, which is
 * killed if it takes too long.
 */
public final class LibreOffice implements AutoCloseable {
    /** What helps where there is none. */
    public static final String REMEDY =
            "install LibreOffice, such as with apt-get install libreoffice-writer-nogui libreoffice-calc-nogui";

    private static final Duration LONGEST = Duration.ofMinutes(2);
    private static final List<String> NAMES = List.of("soffice", "libreoffice");
    private static final Path ON_MACOS = Path.of("/Applications/LibreOffice.app/Contents/MacOS/soffice");

    private final Path program;

    /** Its settings, which it makes when it first runs. */
    private @Nullable Path profile;

    LibreOffice(Path program) {
        this.program = program;
    }

    /** The LibreOffice of this machine, if there is one in its search path. */
    public static Optional<LibreOffice> installed() {
        String path = System.getenv().getOrDefault("PATH", "");
        return Stream.concat(
                        Stream.of(path.split(File.pathSeparator))
                                .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name))),
                        Stream.of(ON_MACOS))
                .filter(Files::isExecutable)
                .findFirst()
                .map(LibreOffice::new);
    }

    /** LibreOffice can't print a document; trying again would not help. */
    public static final class NotPrintedException extends IOException {
        private static final long serialVersionUID = 1;

        private NotPrintedException(String message) {
            super(message);
        }
    }

    /**
     * Prints a Word document, or a workbook with the decimal sign of a language.
     *
     * @throws NotPrintedException if LibreOffice can't
     */
    public synchronized void print(Path document, String language, OutputStream target) throws IOException {
        Path folder = Files.createTempDirectory("landfall-pdf");
        boolean isWorkbook = document.toString().endsWith(".xlsx");
        Path copy = folder.resolve(isWorkbook ? "report.xlsx" : "report.docx");
        Path printed = folder.resolve("report.pdf");
        Path log = folder.resolve("log");
        try {
            Files.copy(document, copy);
            if (profile == null) {
                profile = Files.createTempDirectory("landfall-libreoffice");
            }
            ProcessBuilder command = new ProcessBuilder(
                            program.toString(),
                            "-env:UserInstallation=" + profile.toUri(),
                            "--headless",
                            "--norestore",
                            "--convert-to",
                            isWorkbook ? "pdf:calc_pdf_Export" : "pdf:writer_pdf_Export",
                            "--outdir",
                            folder.toString(),
                            copy.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            if (isWorkbook) {
                command.environment().put("LC_ALL", language.equals("ru") ? "ru_RU.UTF-8" : "en_US.UTF-8");
            }
            await(command.start());
            if (!Files.isRegularFile(printed)) {
                throw new NotPrintedException(
                        "LibreOffice printed no PDF: " + Files.readString(log).strip());
            }
            Files.copy(printed, target);
        } finally {
            for (Path file : List.of(copy, printed, log, folder)) {
                Files.deleteIfExists(file);
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (profile != null) {
            try (Stream<Path> files = Files.walk(profile)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
            profile = null;
        }
    }

    private static void await(Process process) throws IOException {
        try {
            if (!process.waitFor(LONGEST.toSeconds(), TimeUnit.SECONDS)) {
                throw new NotPrintedException("LibreOffice did not print within " + LONGEST.toSeconds() + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the report service ends while LibreOffice prints");
        } finally {
            // Its launcher has started another process, which does the work.
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
