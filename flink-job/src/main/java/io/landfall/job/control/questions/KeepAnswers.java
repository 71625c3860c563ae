package io.landfall.job.control.questions;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.answer.LastingAnswers.Alias;
import io.landfall.contract.answer.LastingAnswers.Lasting;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** The only writer of lasting answers. Each command changes them once, so that its replay does not undo a later one. */
public final class KeepAnswers {
    private static final String KEPT = "lasting";

    private final Hdfs hdfs;
    private final CommandLog commands;
    private final ApplyContracts contracts;
    private final Clock clock;

    public KeepAnswers(Hdfs hdfs, Clock clock) {
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.contracts = new ApplyContracts(hdfs, clock);
        this.clock = clock;
    }

    /** The files that a lasting answer holds for: those of a sender, or else those of a folder. */
    record Scope(String folder, Optional<String> sender) {
        /** For answers about the columns of the dataset. */
        static final Scope DATASET = new Scope("", Optional.empty());

        static Scope of(String fileName, Optional<String> senderId) {
            return new Scope(senderId.isPresent() ? "" : LastingAnswers.folderOf(fileName), senderId);
        }
    }

    /** An answer that the sender of a command gives now, for {@link #add}. */
    Lasting lasting(Order order, String question, Scope scope, String choice, Message label, Optional<Alias> alias) {
        return new Lasting(
                question, scope.folder(), choice, label, alias, order.requestedBy(), clock.instant(), scope.sender());
    }

    static Message label(Message question, Message choice) {
        return Message.of("answer.given").with("question", question).with("choice", choice);
    }

    /** Adds answers, and puts their aliases and file patterns into force. */
    synchronized void add(Order order, List<Lasting> answers) throws IOException, RefusedException {
        if (answers.isEmpty() || isDone(order)) {
            return;
        }
        String dataset = order.required(Argument.DATASET);
        try {
            for (Alias alias : new LastingAnswers(answers).aliases()) {
                contracts.addAlias(dataset, alias, order.requestedBy());
            }
        } catch (InvalidContractException e) {
            throw new RefusedException(
                    Message.of("answer.alias-refused").with("error", Order.shortened(String.valueOf(e.getMessage()))));
        }
        for (String pattern : new LastingAnswers(answers).patterns()) {
            try {
                contracts.addPattern(dataset, pattern, order.requestedBy());
            } catch (InvalidContractException e) {
                throw new RefusedException(Message.of("command.include.invalid")
                        .with("pattern", pattern)
                        .with("error", Order.shortened(String.valueOf(e.getMessage()))));
            }
        }
        LastingAnswers all = LastingAnswers.read(hdfs, dataset);
        for (Lasting answer : answers) {
            all = all.with(answer);
        }
        write(order, all);
    }

    /** Removes answers, and takes their aliases and file patterns out of force. */
    synchronized void remove(Order order, List<Lasting> answers) throws IOException {
        if (answers.isEmpty() || isDone(order)) {
            return;
        }
        String dataset = order.required(Argument.DATASET);
        for (Alias alias : new LastingAnswers(answers).aliases()) {
            contracts.removeAlias(dataset, alias, order.requestedBy());
        }
        for (String pattern : new LastingAnswers(answers).patterns()) {
            contracts.removePattern(dataset, pattern, order.requestedBy());
        }
        write(order, LastingAnswers.read(hdfs, dataset).without(answers::contains));
    }

    private boolean isDone(Order order) throws IOException {
        return commands.read(order.id(), KEPT, Boolean.class).isPresent();
    }

    private void write(Order order, LastingAnswers all) throws IOException {
        hdfs.write(Layout.answers(order.required(Argument.DATASET)), Json.bytes(all));
        commands.keep(order.id(), KEPT, true, Boolean.class);
    }
}
