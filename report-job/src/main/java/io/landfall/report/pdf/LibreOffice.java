package io.landfall.report.pdf;

import io.landfall.contract.internal.disk.FolderTree;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints documents and workbooks as PDF with LibreOffice, so that both look alike, and calculates workbooks. Each document has a
 * process of its own, which is killed if it takes too long.
 */
public final class LibreOffice implements AutoCloseable {
    /** What helps where there is none. */
    public static final String REMEDY =
            "install LibreOffice, such as with apt-get install libreoffice-writer-nogui libreoffice-calc-nogui";

    private static final Duration LONGEST = Duration.ofMinutes(2);
    private static final List<String> NAMES = List.of("soffice", "libreoffice");
    private static final Path ON_MACOS = Path.of("/Applications/LibreOffice.app/Contents/MacOS/soffice");

    /** LibreOffice copies each picture several times. With small pages, the kernel takes a third of a PDF's time. */
    private static final String LARGE_PAGES = "glibc.malloc.hugetlb=1";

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

    /** LibreOffice can't print or calculate a document; trying again would not help. */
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
    public void print(Path document, String language, OutputStream target) throws IOException {
        target.write(
                document.toString().endsWith(".xlsx")
                        ? convert(StoredValues.of(document), "xlsx", "pdf:calc_pdf_Export", language)
                        : convert(Files.readAllBytes(document), "docx", "pdf:writer_pdf_Export", language));
    }

    /**
     * Returns a workbook with values for the formulas that had none, calculated in a language.
     *
     * @throws NotPrintedException if LibreOffice can't
     */
    public byte[] calculate(byte[] workbook, String language) throws IOException {
        return convert(workbook, "xlsx", "xlsx:Calc MS Excel 2007 XML", language);
    }

    private synchronized byte[] convert(byte[] document, String ending, String filter, String language)
            throws IOException {
        String format = filter.substring(0, filter.indexOf(':'));
        Path folder = Files.createTempDirectory("landfall-pdf");
        Path copy = folder.resolve("report." + ending);
        Path results = folder.resolve("results");
        Path result = results.resolve("report." + format);
        Path log = folder.resolve("log");
        try {
            Files.write(copy, document);
            ProcessBuilder command = command("--convert-to", filter, "--outdir", results.toString(), copy.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            command.environment().putIfAbsent("GLIBC_TUNABLES", LARGE_PAGES);
            if (ending.equals("xlsx")) {
                command.environment().put("LC_ALL", language.equals("ru") ? "ru_RU.UTF-8" : "en_US.UTF-8");
            }
            await(command.start());
            if (!Files.isRegularFile(result)) {
                throw new NotPrintedException("LibreOffice made no " + format.toUpperCase(Locale.ROOT) + ": "
                        + Files.readString(log).strip());
            }
            return Files.readAllBytes(result);
        } finally {
            FolderTree.remove(folder);
        }
    }

    /** Prints one letter unless it has run, so that the first document finds its settings made and its libraries in memory. */
    public synchronized void prepare() throws IOException {
        if (profile == null) {
            convert("{\\rtf1 a}".getBytes(StandardCharsets.US_ASCII), "rtf", "pdf:writer_pdf_Export", "en");
        }
    }

    private ProcessBuilder command(String... arguments) throws IOException {
        if (profile == null) {
            profile = Files.createTempDirectory("landfall-libreoffice");
        }
        List<String> command = new ArrayList<>(
                List.of(program.toString(), "-env:UserInstallation=" + profile.toUri(), "--headless", "--norestore"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    @Override
    public synchronized void close() throws IOException {
        if (profile != null) {
            FolderTree.remove(profile);
            profile = null;
        }
    }

    private static void await(Process process) throws IOException {
        try {
            if (!process.waitFor(LONGEST.toSeconds(), TimeUnit.SECONDS)) {
                throw new NotPrintedException("LibreOffice did not finish within " + LONGEST.toSeconds() + " s");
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
