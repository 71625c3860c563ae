package io.landfall.drafting.preview;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.rows.correction.ExportRejects;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Writes all rejected rows of a file to HDFS, as a workbook that people correct. Mails and chat messages may be sent much later. */
public record WorkbookRequest(String dataset, String fileId, Optional<Long> generation, String language)
        implements WorkerRequest<WorkbookRequest.Written> {
    /** The languages of the reasons; the first is used for all others. */
    public static final List<String> LANGUAGES = List.of("en", "ru");

    /** The language becomes part of a path. */
    public WorkbookRequest {
        language = LANGUAGES.contains(language) ? language : LANGUAGES.get(0);
    }

    /**
     * A workbook on HDFS.
     *
     * @param summary how many rows of which file it has
     */
    public record Written(String path, Message summary) {}

    /** Two requests share a path only if their workbooks have the same content. */
    public static String path(FileRef file, String language) {
        return Layout.SHOWN + "/" + file.dataset() + "/" + file.key() + "-rejects-" + language + ".xlsx";
    }

    @Override
    public Duration timeLimit() {
        return RejectsRequest.TIME_LIMIT;
    }

    @Override
    public Written carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        LedgerEntry entry =
                new StoredFiles(hdfs).correctable(dataset, fileId, generation).orElseThrow(StoredFiles::notSealed);
        return write(hdfs, entry, language, path(entry.file(), language));
    }

    /** The same for an entry that is already found, at any path. */
    public static Written write(Hdfs hdfs, LedgerEntry entry, String language, String path) throws IOException {
        Path folder = Files.createTempDirectory("landfall-rejects");
        try {
            ExportRejects.Written local = new ExportRejects(hdfs).write(List.of(entry), folder, language);
            hdfs.copy(local.workbook(), path);
            return new Written(
                    path,
                    Message.of("command.rejects")
                            .with("rows", local.rows() - local.notInWorkbook())
                            .with("file", entry.file().name()));
        } finally {
            FolderTree.remove(folder);
        }
    }
}
