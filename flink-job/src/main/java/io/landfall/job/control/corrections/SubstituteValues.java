package io.landfall.job.control.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.rows.correction.SubstituteValue;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;

/** {@code substitute}: replaces a value in the rejected rows of a file, and on request in all later files. */
public final class SubstituteValues implements Handler {
    private static final String PROPERTY = "landfall.replace";
    private static final String KEPT = "lasting";

    private final JobContracts contracts;
    private final CorrectRows inFile;
    private final CommandLog commands;
    private final ApplyContracts apply;

    public SubstituteValues(JobContracts contracts, Hdfs hdfs, Clock clock) {
        this.contracts = contracts;
        this.inFile = new CorrectRows(
                contracts,
                hdfs,
                (order, contract) -> new SubstituteValue(
                        contract, OrderedCorrections.replacement(order, contract), order.isOn(Argument.LASTING)));
        this.commands = new CommandLog(hdfs);
        this.apply = new ApplyContracts(hdfs, clock);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        Answer answer = inFile.carryOut(order);
        if (!order.isOn(Argument.LASTING)) {
            return answer;
        }
        // The contract is changed once, so that a replay does not undo a later change.
        Message message = commands.once(order.id(), KEPT, Message.class, () -> keep(order, answer.message()));
        return new Answer(answer.outcome(), message, answer.claims(), answer.events());
    }

    /** The file is claimed already, so a contract that can't be changed does not refuse the command. */
    private Message keep(Order order, Message done) throws IOException {
        try {
            contracts.latest();
            String dataset = order.dataset(contracts);
            Replacement lasting =
                    OrderedCorrections.replacement(order, contracts.of(dataset).orElseThrow());
            apply.edit(dataset, order.requestedBy(), editor -> put(editor, lasting));
            contracts.latest();
            return Message.of("correction.lasting").with("done", done);
        } catch (RefusedException | InvalidContractException | InvalidEditException e) {
            return Message.of("correction.contract-refused")
                    .with("done", done)
                    .with("error", Order.shortened(String.valueOf(e.getMessage())));
        }
    }

    static void put(ContractEditor editor, Replacement lasting) {
        remove(editor, lasting.column(), lasting.text());
        editor.addItem(editor.column(lasting.column()), PROPERTY, item(lasting));
    }

    static void remove(ContractEditor editor, String column, String text) {
        editor.contract().reading().replacements().stream()
                .filter(each -> each.column().equals(column) && each.text().equals(text))
                .forEach(each -> editor.removeItem(editor.column(column), PROPERTY, item(each)));
    }

    private static JsonNode item(Replacement replacement) {
        return Json.mapper()
                .createObjectNode()
                .put(replacement.part() ? "part" : "value", replacement.text())
                .put("by", replacement.by());
    }
}
