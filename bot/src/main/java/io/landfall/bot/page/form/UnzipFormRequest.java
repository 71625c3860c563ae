package io.landfall.bot.page.form;

import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import java.util.Map;
import java.util.stream.Collectors;

/** Opens the zip of a form that a person has sent. {@link FormArchive#MAX_BYTES} in Base64 fit into the worker's answer. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record UnzipFormRequest(byte[] zip) implements WorkerRequest.Local<UnzipFormRequest.Unzipped> {
    /** The files by their names. */
    public record Unzipped(Map<String, byte[]> files) {}

    @Override
    public Unzipped carryOut() throws NoAnswerException {
        try {
            FormArchive form = FormArchive.unzip(zip);
            return new Unzipped(form.names().stream()
                    .collect(Collectors.toMap(
                            name -> name, name -> form.file(name).orElseThrow())));
        } catch (FormRefusedException e) {
            throw new NoAnswerException(e.coded());
        }
    }
}
