package io.landfall.job.control.questions;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.TypedParameters;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Order;
import io.landfall.job.ledger.KnownFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The effect of typed parameters: the run is read again with them. It may wait for them, or count already. */
record AnswerParameters(JobContracts contracts, KnownFiles known, AnswerReading reading) {

    private static final int MAX_VALUES = 200;
    private static final int MAX_NAME_LENGTH = 200;

    record Plan(FileRef file, Map<String, String> values) {}

    static boolean takes(Order order) {
        return order.find(Argument.PARAMETERS).isPresent();
    }

    Plan plan(Order order) throws IOException, RefusedException {
        Map<String, String> values = values(order);
        DatasetContract contract = contracts.of(order.dataset(contracts)).orElseThrow();
        LedgerEntry run = known
                .sources(
                        contract.dataset(),
                        order.find(Argument.FILE_ID),
                        any -> true,
                        entry -> entry.failure().isEmpty() || entry.question().isPresent())
                .stream()
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> new RefusedException(Message.of("parameter.no-run")));
        for (String name : values.keySet()) {
            if (TypedParameters.isGiven(name, run.parameters(), contract)) {
                throw new RefusedException(Message.of("parameter.given")
                        .with("file", run.file().name())
                        .with("name", name));
            }
        }
        return new Plan(run.file(), values);
    }

    private static Map<String, String> values(Order order) throws RefusedException {
        JsonNode json;
        try {
            json = Json.read(order.required(Argument.PARAMETERS), JsonNode.class);
        } catch (UncheckedIOException e) {
            throw wrongValues();
        }
        Map<String, String> values = new TreeMap<>();
        for (Map.Entry<String, JsonNode> each : json.properties()) {
            String value =
                    each.getValue().isNull() ? "" : each.getValue().asText().strip();
            if (!fits(each.getKey(), MAX_NAME_LENGTH) || !fits(value, TypedParameters.MAX_LENGTH)) {
                throw wrongValues();
            }
            values.put(each.getKey().strip(), value);
        }
        boolean isForOneFile = order.find(Argument.FILE_ID).isPresent() && !order.isOn(Argument.LASTING);
        if (values.isEmpty()
                || values.size() > MAX_VALUES
                || !isForOneFile
                || !order.required(Argument.CHOICE).equals(TypedParameters.TYPED)) {
            throw wrongValues();
        }
        return values;
    }

    private static boolean fits(String text, int maxLength) {
        return !text.isBlank() && text.length() <= maxLength;
    }

    private static RefusedException wrongValues() {
        return new RefusedException(Message.of("parameter.wrong-values")
                .with("count", MAX_VALUES)
                .with("name", MAX_NAME_LENGTH)
                .with("value", TypedParameters.MAX_LENGTH));
    }

    Answer carryOut(Order order, Plan plan) throws IOException, RefusedException {
        ClaimEach.Claimed claimed = reading.readAgain(
                order,
                List.of(plan.file()),
                (run, answers) -> plan.values().forEach((name, value) -> TypedParameters.put(answers, name, value)));
        return claimed.answer(Message.of("parameter.done")
                .with("file", plan.file().name())
                .with("names", List.copyOf(plan.values().keySet())));
    }
}
