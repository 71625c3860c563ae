package io.landfall.engine.preview;

import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.layout.FileRef;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.worker.NoAnswerException;
import io.landfall.engine.worker.WorkerRequest;
import java.io.IOException;
import java.util.Optional;

/**
 * Shows a file as a grid. A file that has landed is read from its raw copy, with the answers that hold for it.
 *
 * @param inInbox the URI of a file that has not landed; unlike a path, it does not depend on the locale of the process
 */
public record FileSheetRequest(FileRef file, Optional<String> inInbox, SheetRequest sheet)
        implements WorkerRequest<SheetView> {
    @Override
    public Class<SheetView> answerType() {
        return SheetView.class;
    }

    @Override
    public SheetView carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        return new FileSheet(file, inInbox, sheet).view(hdfs);
    }
}
