package io.landfall.local.doctor;

import io.landfall.deployer.terminal.Refusal;
import io.landfall.local.process.LogTail;
import io.landfall.local.process.Program;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.Preflight;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;

final class MachineChecks {
    /** The kernel reports a little less than the nominal 4 and 8 GB. */
    private static final long MIN_MEMORY = 3_700L << 20;

    private static final long ADVISED_MEMORY = 7_400L << 20;

    private MachineChecks() {}

    static Diagnosis java(Runtime.Version version) {
        return version.feature() == 25
                ? Diagnosis.ok("Java", version.toString())
                : Diagnosis.warning(
                        "Java", version + ", but Landfall is tested only with Java 25; set JAVA_HOME to that");
    }

    static Diagnosis memory(long bytes) {
        if (bytes < MIN_MEMORY) {
            return Diagnosis.problem("memory", gigabytes(bytes) + "; give the machine 8 GB, or at least 4");
        }
        return bytes < ADVISED_MEMORY
                ? Diagnosis.warning("memory", gigabytes(bytes) + "; give the machine 8 GB for large files and reports")
                : Diagnosis.ok("memory", gigabytes(bytes));
    }

    static String gigabytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f GB", (double) bytes / (1L << 30));
    }

    static Diagnosis ports(LandfallSystem system) throws IOException {
        try {
            Preflight.checkPorts(system.table().notRunning(system.processes()));
            return Diagnosis.ok("ports", "free, or used by Landfall");
        } catch (Refusal e) {
            return Diagnosis.problem("ports", String.valueOf(e.getMessage()));
        }
    }

    static Diagnosis libreOffice() throws InterruptedException {
        String remedy =
                ", so reports have no PDF; sudo apt-get install libreoffice-writer-nogui libreoffice-calc-nogui";
        Optional<Program> office =
                Program.find("soffice", "libreoffice", "/Applications/LibreOffice.app/Contents/MacOS/soffice");
        try {
            return office.isEmpty()
                    ? Diagnosis.warning("LibreOffice", "not installed" + remedy)
                    : Diagnosis.ok(
                            "LibreOffice", LogTail.lastMessage(office.get().run("--version")));
        } catch (IOException e) {
            return Diagnosis.warning("LibreOffice", "does not start (" + e.getMessage() + ")" + remedy);
        }
    }

    static Diagnosis fonts() throws InterruptedException {
        String remedy = "; charts and PDFs need them: sudo apt-get install fontconfig fonts-liberation";
        Optional<Program> list = Program.find("fc-list");
        try {
            int families =
                    list.isEmpty() ? 0 : list.get().run(":lang=en|ru", "family").size();
            return families == 0
                    ? Diagnosis.warning("fonts", "none with Latin and Cyrillic letters" + remedy)
                    : Diagnosis.ok("fonts", families + " with Latin and Cyrillic letters");
        } catch (IOException e) {
            return Diagnosis.warning("fonts", "can't be listed (" + e.getMessage() + ")" + remedy);
        }
    }
}
