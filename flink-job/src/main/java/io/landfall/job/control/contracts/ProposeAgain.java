package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.contracts.DraftFromInbox;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** {@code propose}: drafts a proposed contract once more, with other answers to its questions or another name for a column. */
public final class ProposeAgain implements Handler {
    private final Hdfs hdfs;
    private final ProposedContracts proposed;
    private final DraftFromInbox drafts;
    private final Clock clock;

    public ProposeAgain(Hdfs hdfs, String inbox, Clock clock) {
        this.hdfs = hdfs;
        this.proposed = new ProposedContracts(hdfs);
        this.drafts = new DraftFromInbox(Path.of(inbox));
        this.clock = clock;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.required(Argument.DATASET);
        Optional<ProposedContract> before = proposed.find(dataset);
        if (before.isEmpty()) {
            throw proposed.none(dataset);
        }
        ProposedContract again = draft(order, before.get());
        return Answer.done(Message.of("command.propose.done")
                .with("passing", again.passing())
                .with("rows", again.rows()));
    }

    /** Replaces a proposal by one with the answers and the name that a command gives. */
    ProposedContract draft(Order order, ProposedContract before) throws IOException, RefusedException {
        List<Integer> answers = order.find(Argument.ANSWERS)
                .map(given -> Stream.of(given.split(",")).map(Integer::valueOf).toList())
                .orElseGet(before::given);
        Map<String, String> names = new TreeMap<>(before.names());
        order.find(Argument.RENAME).ifPresent(given -> {
            int equals = given.indexOf('=');
            rename(names, given.substring(0, equals), given.substring(equals + 1));
        });
        ProposedContract again;
        try {
            again = drafts.again(before, answers, names, clock.instant()).withAnswered(answers.size());
        } catch (IOException | RuntimeException e) { // of the file in the inbox, which may be gone or be another one
            throw new RefusedException(Message.of("command.propose.failed")
                    .with("error", Order.shortened(String.valueOf(e.getMessage()))));
        }
        hdfs.write(Layout.draft(before.dataset()), Json.bytes(again));
        return again;
    }

    /** The names are kept by those that the headers give, as another answer may give them again. */
    private static void rename(Map<String, String> names, String column, String name) {
        String original = names.entrySet().stream()
                .filter(each -> each.getValue().equals(column))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(column);
        names.put(original, name);
    }

    @Override
    public boolean isLong() {
        return true;
    }
}
