package io.landfall.bot;

import io.landfall.bot.page.form.UnzipFormRequest;
import io.landfall.bot.upload.UnpackRequest;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.ledger.RejectedRows;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.RejectsRequest;
import io.landfall.drafting.preview.WorkbookRequest;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.Worker;
import io.landfall.drafting.worker.WorkerRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The worker in the test's own process. A test gives the answers to a kind of request, or has it carried out over a local folder. */
final class TestWorker implements Worker {
    final List<WorkerRequest<?>> asked = new CopyOnWriteArrayList<>();

    private final Map<Class<?>, Answering<WorkerRequest<?>, ?>> answers = new ConcurrentHashMap<>();

    interface Answering<R, A> {
        A to(R request) throws IOException, NoAnswerException, InterruptedException;
    }

    TestWorker() {
        answer(UnpackRequest.class, UnpackRequest::carryOut);
        answer(UnzipFormRequest.class, UnzipFormRequest::carryOut);
    }

    <A, R extends WorkerRequest<A>> void answer(Class<R> kind, Answering<R, A> answering) {
        answers.put(kind, request -> answering.to(kind.cast(request)));
    }

    /** Answers with the rejected rows and the workbooks that a test has put where the job's commands write them. */
    void answerFrom(LedgerFiles hdfs) {
        Message missing = Message.of("command.not-sealed");
        answer(
                RejectsRequest.class,
                request -> Json.read(
                        hdfs.read(Layout.rejects(request.dataset(), request.fileId()))
                                .orElseThrow(() -> new NoAnswerException(missing)),
                        RejectedRows.class));
        answer(
                WorkbookRequest.class,
                request -> new WorkbookRequest.Written(
                        Layout.rejectsWorkbook(request.dataset(), request.fileId()), Message.NONE));
    }

    @Override
    public <A> A ask(WorkerRequest<A> request) throws NoAnswerException, InterruptedException {
        asked.add(request);
        Answering<WorkerRequest<?>, ?> answering = answers.get(request.getClass());
        if (answering == null) {
            throw new NoAnswerException(Message.of("command.not-sealed"));
        }
        try {
            WorkerRequest<?> sent = Json.read(Json.bytes(request), request.getClass());
            return Json.read(Json.bytes(answering.to(sent)), request.answerType());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
