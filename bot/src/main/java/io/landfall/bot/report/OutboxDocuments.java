package io.landfall.bot.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.telegram.DocumentSource;
import io.landfall.bot.chat.telegram.UndeliverableException;
import io.landfall.bot.report.figure.Figures;
import io.landfall.bot.report.figure.WorkbookFigures;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads documents from the outbox. The path is what an event said, so it counts only if it leads, links followed, to a
 * plain file inside the outbox; the bytes count only if they have the announced length and hash. What is checked is
 * what is sent.
 */
public final class OutboxDocuments implements DocumentSource {
    private final Path outbox;

    /** Reads below this folder only. */
    public OutboxDocuments(Path outbox) {
        this.outbox = outbox;
    }

    @Override
    public byte[] read(Content.Document document) throws IOException, UndeliverableException {
        Path file = locate(document.path());
        if (Files.size(file) != document.bytes()) {
            throw new IOException(document.path() + " has " + Files.size(file) + " bytes instead of the announced "
                    + document.bytes());
        }
        byte[] bytes = Files.readAllBytes(file);
        String hash = Sha256.hex(bytes);
        if (!hash.equalsIgnoreCase(document.sha256())) {
            throw new IOException(document.path() + " is not what was announced: its SHA-256 is " + hash);
        }
        return bytes;
    }

    /** The record beside the documents of a report. */
    JsonNode record(ReportReady report) throws IOException, UndeliverableException {
        String ending = report.file()
                .map(file -> file.key() + (report.commandId().isPresent() ? "-r" + report.revision() : ""))
                .orElse(FileRef.idOf(report.dataset(), report.reportId()).substring(0, 12));
        return Json.mapper()
                .readTree(Files.readAllBytes(locate("%1$s/%1$s_%2$s_%3$s_%4$s.json"
                        .formatted(report.dataset(), report.from(), report.to(), ending))));
    }

    /** The figures of a report; empty if its workbook is gone or was edited. */
    Optional<Figures> figures(ReportReady report) {
        return report.documents().stream()
                .filter(document -> document.kind().equals("xlsx"))
                .findFirst()
                .flatMap(workbook -> {
                    try {
                        return Optional.of(WorkbookFigures.read(
                                read(new Content.Document("", workbook.path(), workbook.bytes(), workbook.sha256()))));
                    } catch (IOException | UndeliverableException e) {
                        return Optional.empty(); // the page says that it can't compare
                    }
                });
    }

    /** The outbox, for one routine check. */
    CloudFolder cloud() {
        return new CloudFolder(outbox);
    }

    boolean isReachable() {
        return Files.isDirectory(outbox);
    }

    Path locate(String announced) throws IOException, UndeliverableException {
        Path root = outbox.toRealPath();
        Path file;
        try {
            file = root.resolve(announced).normalize();
        } catch (InvalidPathException e) {
            throw outside(announced);
        }
        if (!file.startsWith(root) || !file.toRealPath().startsWith(root)) {
            throw outside(announced);
        }
        if (!Files.isRegularFile(file)) {
            throw new IOException(announced + " in the outbox is no file");
        }
        return file;
    }

    private static UndeliverableException outside(String announced) {
        return new UndeliverableException("the path " + announced + " leads out of the outbox");
    }
}
