package io.landfall.drafting.preview;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.layout.FileRef;
import io.landfall.drafting.trial.LocalFile;
import io.landfall.drafting.view.ViewSheet;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Shows a file as a grid. A file that has landed is read from its raw copy, with the answers that hold for it.
 *
 * @param inInbox the URI of a file that has not landed; unlike a path, it does not depend on the locale of the process
 */
public record FileSheetRequest(FileRef file, Optional<String> inInbox, SheetRequest sheet)
        implements WorkerRequest<SheetView> {
    @Override
    public SheetView carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        Optional<DatasetContract> contract = Optional.of(sheet.contract())
                .filter(yaml -> !yaml.isEmpty())
                .map(yaml -> ContractReader.read("contract", yaml.getBytes(StandardCharsets.UTF_8)));
        if (inInbox.isPresent()) {
            return ViewSheet.of(
                    new LocalFile(Path.of(URI.create(inInbox.get()))),
                    with(
                            contract.isEmpty()
                                    ? Map.of()
                                    : KeptFile.lastingAnswers(hdfs, file, Optional.empty(), contract.get())));
        }
        KeptFile kept = KeptFile.of(hdfs, file);
        return ViewSheet.of(
                kept.source(),
                with(contract.isEmpty() ? kept.entry().allAnswers() : kept.answers(hdfs, contract.get())));
    }

    private SheetRequest with(Map<String, String> answers) {
        return new SheetRequest(
                sheet.name(),
                sheet.contract(),
                sheet.proposal(),
                answers,
                sheet.pointings(),
                sheet.sheet(),
                sheet.from(),
                sheet.count());
    }
}
