package io.landfall.contract.event;

import java.util.Locale;

/** The event types. Each has its own Kafka topic, with the same name as its CloudEvents {@code type}. */
public enum EventType {
    /** A file is complete and a generation was assigned to it, or it waits for something. */
    FILE_ARRIVED("landfall.file.arrived", 10, EventData.FileArrived.class),
    /** Its original content was copied to HDFS. */
    FILE_LANDED("landfall.file.landed", 20, EventData.FileLanded.class),
    /** Some of its ranges were processed. */
    FILE_PROGRESS("landfall.file.progress", 30, EventData.FileProgress.class),
    /** Every row was checked. */
    FILE_VALIDATED("landfall.file.validated", 40, EventData.FileValidated.class),
    /** The contract's preprocessing steps were applied to the valid rows. */
    FILE_PREPROCESSED("landfall.file.preprocessed", 50, EventData.FilePreprocessed.class),
    /** Its rows balance, and its ledger entry is written. */
    FILE_SEALED("landfall.file.sealed", 60, EventData.FileSealed.class),
    /** After sealing, it was archived or deleted from the inbox, or that failed. */
    FILE_CLEARED("landfall.file.cleared", 65, EventData.FileCleared.class),
    /** It corrected rejected rows of other files, which are processed again. */
    FILE_CORRECTED("landfall.file.corrected", 67, EventData.FileCorrected.class),
    /** It should not have come: its rows no longer count, and what was kept of it is removed. */
    FILE_WITHDRAWN("landfall.file.withdrawn", 68, EventData.FileWithdrawn.class),
    /** It can't be processed, it waits for an answer, or its content was stored before. */
    FILE_FAILED("landfall.file.failed", 90, EventData.FileFailed.class),
    /** The inbox's mount changed its state. */
    MOUNT("landfall.mount", 0, EventData.MountChanged.class),
    /** A service stopped, fails repeatedly, or works again. */
    SERVICE("landfall.service", 0, EventData.ServiceChanged.class),
    /** Other contracts are in force. */
    DATASETS("landfall.datasets", 0, EventData.DatasetsChanged.class),
    /** A report's documents are in the outbox. */
    REPORT_READY("landfall.report.ready", 70, EventData.ReportReady.class),
    /** A report could not be made. */
    REPORT_FAILED("landfall.report.failed", 71, EventData.ReportFailed.class),
    /** A report was delivered to a chat. */
    REPORT_DELIVERED("landfall.report.delivered", 80, EventData.ReportDelivered.class),
    /** A command was sent. */
    COMMAND("landfall.command", 0, EventData.Command.class),
    /** The result of a command. */
    COMMAND_RESULT("landfall.command.result", 0, EventData.CommandResult.class),
    /** One step of a deployment of the streaming job. */
    REDEPLOY_STEP("landfall.redeploy.step", 0, EventData.RedeployStep.class);

    private final String topic;
    private final int sequence;
    private final Class<? extends EventData> dataClass;

    EventType(String topic, int sequence, Class<? extends EventData> dataClass) {
        this.topic = topic;
        this.sequence = sequence;
        this.dataClass = dataClass;
    }

    /** Kafka topic and CloudEvents {@code type}. */
    public String topic() {
        return topic;
    }

    /** Order of the stages of a file's generation. */
    public int sequence() {
        return sequence;
    }

    public Class<? extends EventData> dataClass() {
        return dataClass;
    }

    /** The suffix of event ids, such as {@code arrived}, {@code sealed} … */
    public String word() {
        return name().substring(name().indexOf('_') + 1).toLowerCase(Locale.ROOT);
    }

    /**
     * Finds a type by its topic.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static EventType ofTopic(String topic) {
        for (EventType type : values()) {
            if (type.topic.equals(topic)) {
                return type;
            }
        }
        throw new IllegalArgumentException("no event type " + topic);
    }

    public static EventType of(EventData data) {
        for (EventType type : values()) {
            if (type.dataClass.equals(data.getClass())) {
                return type;
            }
        }
        throw new IllegalArgumentException("no event type carries " + data.getClass());
    }
}
