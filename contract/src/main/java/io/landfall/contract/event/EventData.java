package io.landfall.contract.event;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.answer.Choices;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.FileReading;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.text.UntrustedText;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The data of events, with one record per event type. The JSON Schemas are in {@code schema/event/<type>.json}. A text
 * for people is English; {@code coded} beside it is the same as a {@link Message}, for readers in any language. Constructors
 * take either of them, and shorten what is too long for an event.
 */
public sealed interface EventData {

    /**
     * See {@link EventType#FILE_ARRIVED}.
     *
     * @param file the generation; for a waiting file the one that it will probably get
     * @param state whether processing has started
     * @param waitingFor what is missing, for people; empty if the file is accepted
     */
    record FileArrived(
            FileRef file,
            long bytes,
            Instant modified,
            ArrivalState state,
            Optional<String> waitingFor,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Message coded)
            implements EventData {
        /** Value of {@code waitingFor} for a companion or checksum file without a data file. */
        public static final String DATA_FILE = "its data file, which has the same name but for the end";

        /** Begins {@code waitingFor} for a file for whose dataset a contract is proposed. */
        public static final String PROPOSED = "a contract; 'accept ";

        /** Whether a file that waits for this goes on when a proposed contract is accepted. */
        public static boolean isForProposal(String waitingFor) {
            return waitingFor.startsWith(PROPOSED);
        }

        /** Whether this is a companion or checksum file whose data file has not arrived. */
        public boolean waitsForDataFile() {
            return waitingFor.filter(DATA_FILE::equals).isPresent();
        }

        public FileArrived {
            waitingFor = waitingFor.map(UntrustedText::message);
            coded = coded.beside(waitingFor.orElse(""));
        }

        public FileArrived(FileRef file, long bytes, Instant modified, ArrivalState state, Message waitingFor) {
            this(file, bytes, modified, state, waitingFor.ifAny().map(Message::english), waitingFor);
        }

        public FileArrived(
                FileRef file, long bytes, Instant modified, ArrivalState state, Optional<String> waitingFor) {
            this(file, bytes, modified, state, waitingFor, Message.NONE);
        }

        /** Reads events of older versions, which lack {@code state}. */
        @JsonCreator
        static FileArrived of(
                @JsonProperty("file") FileRef file,
                @JsonProperty("bytes") long bytes,
                @JsonProperty("modified") Instant modified,
                @JsonProperty("state") Optional<ArrivalState> state,
                @JsonProperty("waitingFor") Optional<String> waitingFor,
                @JsonProperty("coded") Message coded) {
            return new FileArrived(file, bytes, modified, state.orElse(ArrivalState.WHOLE), waitingFor, coded);
        }
    }

    /** Whether an arrived file is accepted. */
    enum ArrivalState {
        /** It is complete, and a generation was assigned to it. */
        WHOLE,
        /** It is incomplete, or a companion or checksum file is missing. */
        WAITING
    }

    /**
     * See {@link EventType#FILE_LANDED}.
     *
     * @param rawPath folder of the copy below the HDFS root
     * @param ranges number of ranges that it was split into
     */
    record FileLanded(FileRef file, long bytes, String sha256, String rawPath, int ranges) implements EventData {}

    /** See {@link EventType#FILE_PROGRESS}. */
    record FileProgress(FileRef file, int rangesDone, int ranges, long rowsRead) implements EventData {}

    /**
     * See {@link EventType#FILE_VALIDATED}.
     *
     * @param rejectsByRule quarantined rows by the first rule that each breaks; at most the 1,000 most frequent rules,
     *     and the sum of the others as {@code :other-rules}
     * @param firstRejects the first quarantined rows, at most three
     * @param notes notes for the sender of a valid file, such as missing optional columns
     * @param reading how it was read
     */
    record FileValidated(
            FileRef file,
            RowCounts rows,
            Map<String, Long> rejectsByRule,
            List<RejectedLine> firstRejects,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> notes,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<Message> codedNotes,

            Optional<FileReading> reading)
            implements EventData {

        public FileValidated {
            rejectsByRule = EventLimits.rules(rejectsByRule);
            firstRejects = EventLimits.first(firstRejects);
            codedNotes = EventLimits.codedNotes(codedNotes, notes);
            notes = EventLimits.notes(notes, codedNotes.size());
        }

        public FileValidated(
                FileRef file,
                RowCounts rows,
                Map<String, Long> rejectsByRule,
                List<RejectedLine> firstRejects,
                List<String> notes) {
            this(file, rows, rejectsByRule, firstRejects, notes, List.of(), Optional.empty());
        }
    }

    /**
     * See {@link EventType#FILE_PREPROCESSED}.
     *
     * @param steps names of the applied steps, in order
     */
    record FilePreprocessed(FileRef file, long rowsStored, long rowsSkipped, List<String> steps) implements EventData {

        public FilePreprocessed {
            steps = EventLimits.notes(steps, EventLimits.NOTES);
        }
    }

    /**
     * See {@link EventType#FILE_SEALED}.
     *
     * @param ledgerPath the ledger entry below the HDFS root
     * @param curated parts with good rows below the HDFS root, at most 1,000; the ledger entry has all
     * @param quarantine parts with bad rows below the HDFS root, at most 1,000
     */
    record FileSealed(
            FileRef file,
            RowCounts rows,
            String contractVersion,
            String ledgerPath,
            List<String> curated,
            List<String> quarantine)
            implements EventData {

        public FileSealed {
            curated = EventLimits.paths(curated);
            quarantine = EventLimits.paths(quarantine);
        }
    }

    /**
     * See {@link EventType#FILE_FAILED}.
     *
     * @param stage the stage that rejected it, such as {@code landing}
     * @param reason error code, such as {@code missing-columns}
     * @param message message for the file's sender
     * @param question what it waits for, if the reason is {@link Question#REASON}
     * @param reading how it was read
     */
    record FileFailed(
            FileRef file,
            String stage,
            String reason,
            String message,
            Message coded,
            Optional<Question> question,
            Optional<FileReading> reading)
            implements EventData {

        public FileFailed {
            message = UntrustedText.message(message);
            coded = coded.beside(message);
            question = question.map(Choices::shortened);
        }

        public FileFailed(FileRef file, String stage, String reason, String message, Message coded) {
            this(file, stage, reason, message, coded, Optional.empty(), Optional.empty());
        }

        public FileFailed(FileRef file, String stage, String reason, Message message) {
            this(file, stage, reason, message.english(), message);
        }

        public FileFailed(FileRef file, String stage, String reason, String message) {
            this(file, stage, reason, message, Message.NONE);
        }
    }

    /**
     * See {@link EventType#FILE_CLEARED}.
     *
     * @param action {@code archived} or {@code deleted}: as its contract declares
     * @param detail where it was moved, or why it could not be, for people
     */
    record FileCleared(FileRef file, String action, String detail, Message coded) implements EventData {

        public FileCleared {
            detail = UntrustedText.message(detail);
            coded = coded.beside(detail);
        }

        public FileCleared(FileRef file, String action, Message detail) {
            this(file, action, detail.english(), detail);
        }

        public FileCleared(FileRef file, String action, String detail) {
            this(file, action, detail, Message.NONE);
        }
    }

    /**
     * See {@link EventType#FILE_CORRECTED}.
     *
     * @param file the file with the corrected rows
     * @param notes which rows of which files were corrected, and which were not, for people
     */
    record FileCorrected(
            FileRef file,
            List<String> notes,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<Message> codedNotes)
            implements EventData {

        public FileCorrected {
            codedNotes = EventLimits.codedNotes(codedNotes, notes);
            notes = EventLimits.notes(notes, codedNotes.size());
        }

        public FileCorrected(FileRef file, List<String> notes) {
            this(file, notes, List.of());
        }
    }

    /**
     * See {@link EventType#FILE_WITHDRAWN}.
     *
     * @param file the generation that withdraws all older ones
     * @param reason who withdrew it and why, for people
     * @param arrivedAt when the file arrived first: reports that were made since then may contain its rows
     */
    record FileWithdrawn(FileRef file, String reason, Instant arrivedAt, Message coded) implements EventData {

        public FileWithdrawn {
            reason = UntrustedText.message(reason);
            coded = coded.beside(reason);
        }

        public FileWithdrawn(FileRef file, Message reason, Instant arrivedAt) {
            this(file, reason.english(), arrivedAt, reason);
        }

        public FileWithdrawn(FileRef file, String reason, Instant arrivedAt) {
            this(file, reason, arrivedAt, Message.NONE);
        }
    }

    /**
     * See {@link EventType#MOUNT}.
     *
     * @param path the watched folder
     * @param state its new state
     * @param detail details for people
     */
    record MountChanged(String path, MountState state, String detail, Message coded) implements EventData {

        public MountChanged {
            detail = UntrustedText.message(detail);
            coded = coded.beside(detail);
        }

        public MountChanged(String path, MountState state, Message detail) {
            this(path, state, detail.english(), detail);
        }

        public MountChanged(String path, MountState state, String detail) {
            this(path, state, detail, Message.NONE);
        }
    }

    /** State of the inbox's mount. */
    enum MountState {
        /** The folder exists and can be listed. */
        LIVE,
        /** No scan has finished for longer than expected. */
        STALE,
        /** The folder exists, but its sentinel file is missing. */
        EMPTY,
        /** It is missing or returns errors. */
        DEAD
    }

    /**
     * See {@link EventType#SERVICE}.
     *
     * @param service the part that changed, as {@code ./landfall status} names it: {@code job}, {@code report} …
     * @param state its new state
     * @param detail what happened and what to do, for people
     */
    record ServiceChanged(String service, ServiceState state, String detail, Message coded) implements EventData {

        public ServiceChanged {
            detail = UntrustedText.message(detail);
            coded = coded.beside(detail);
        }

        public ServiceChanged(String service, ServiceState state, Message detail) {
            this(service, state, detail.english(), detail);
        }

        public ServiceChanged(String service, ServiceState state, String detail) {
            this(service, state, detail, Message.NONE);
        }

        /** Whether this is news: another state, or another list of the rows that the publisher can't publish. */
        public boolean differsFrom(ServiceState knownState, String knownDetail) {
            return state != knownState
                    || (service.equals("publish") && state == ServiceState.FAILING && !detail.equals(knownDetail));
        }
    }

    /** State of a service. */
    enum ServiceState {
        /** It works. */
        RUNNING,
        /** It is running, but fails repeatedly. */
        FAILING,
        /** It is not running or does not respond. */
        DOWN
    }

    /**
     * See {@link EventType#DATASETS}.
     *
     * @param contracts number of the set of contracts that is in force
     * @param datasets all datasets by name, at most 500
     */
    record DatasetsChanged(int contracts, List<Dataset> datasets) implements EventData {
        private static final int MOST = 500;

        public DatasetsChanged {
            datasets = List.copyOf(datasets.subList(0, Math.min(MOST, datasets.size())));
        }
    }

    /**
     * A dataset.
     *
     * @param title its name for people
     */
    record Dataset(String dataset, String title) {
        private static final int LONGEST_TITLE = 100;

        /** Shortens the title. */
        public Dataset {
            title = UntrustedText.line(title, LONGEST_TITLE);
        }
    }

    /**
     * A document in the outbox.
     *
     * @param kind {@code docx}, {@code xlsx} or {@code pdf}
     * @param path path in the outbox, relative, with {@code /}
     * @param bytes length
     * @param sha256 in hex
     */
    record Document(String kind, String path, long bytes, String sha256) {}

    /**
     * See {@link EventType#REPORT_READY}.
     *
     * @param reportId id of the report; the same request gives the same id
     * @param form the prescribed form
     * @param file the sealed file that it covers; empty for a report of a period
     * @param from first day that the report covers
     * @param to last day that the report covers
     * @param title title for people
     * @param fileName what people call its documents, without the ending
     * @param revision from 1; one more each time that it was made again because a file changed
     * @param documents documents in the outbox
     * @param commandId id of the command that requested it, if any
     */
    record ReportReady(
            String reportId,
            String dataset,
            String form,
            Optional<FileRef> file,
            LocalDate from,
            LocalDate to,
            String title,
            String fileName,
            int revision,
            List<Document> documents,
            Optional<String> commandId)
            implements EventData {

        /** Begins the ids of commands that ask for reports because it is time, and not because a person wants them. */
        public static final String AUTOMATIC = "automatic-";

        /** Whether it was made because it was time, and not for a person. */
        @JsonIgnore
        public boolean isAutomatic() {
            return commandId.filter(id -> id.startsWith(AUTOMATIC)).isPresent();
        }

        /** Shortens the texts. */
        public ReportReady {
            title = UntrustedText.message(title);
            fileName = UntrustedText.message(fileName);
        }
    }

    /** See {@link EventType#REPORT_FAILED}. */
    record ReportFailed(
            String reportId,
            String dataset,
            Optional<FileRef> file,
            String message,
            Optional<String> commandId,
            Message coded)
            implements EventData {

        public ReportFailed {
            message = UntrustedText.message(message);
            coded = coded.beside(message);
        }

        public ReportFailed(
                String reportId, String dataset, Optional<FileRef> file, Message message, Optional<String> commandId) {
            this(reportId, dataset, file, message.english(), commandId, message);
        }

        public ReportFailed(
                String reportId, String dataset, Optional<FileRef> file, String message, Optional<String> commandId) {
            this(reportId, dataset, file, message, commandId, Message.NONE);
        }
    }

    /**
     * See {@link EventType#REPORT_DELIVERED}.
     *
     * @param channel {@code telegram}
     * @param recipient chat id
     */
    record ReportDelivered(String reportId, String dataset, String channel, String recipient) implements EventData {}

    /**
     * See {@link EventType#COMMAND}. The event's id is the command's id.
     *
     * @param verb {@code report} (arguments dataset, optional from and to as ISO dates), {@code reprocess},
     *     {@code pause}, {@code resume}, {@code fail}, {@code verify} or {@code janitor}, as described in
     *     {@code docs/control.md}, or one of {@link DeploymentVerb}, as described in {@code docs/redeploy.md}
     * @param arguments the verb's arguments
     * @param requestedBy the requester, such as {@code telegram:4711}
     */
    record Command(String verb, Map<String, String> arguments, String requestedBy) implements EventData {}

    /**
     * See {@link EventType#COMMAND_RESULT}.
     *
     * @param commandId the command's event id
     * @param outcome result of the command
     * @param message one line for people
     * @param verb of the command, from the streaming job
     * @param dataset that the command named, from the streaming job
     */
    record CommandResult(
            String commandId,
            Outcome outcome,
            String message,
            Optional<String> verb,
            Optional<String> dataset,
            Message coded)
            implements EventData {

        public CommandResult {
            message = UntrustedText.message(message);
            coded = coded.beside(message);
        }

        public CommandResult(
                String commandId, Outcome outcome, Message message, Optional<String> verb, Optional<String> dataset) {
            this(commandId, outcome, message.english(), verb, dataset, message);
        }

        public CommandResult(
                String commandId, Outcome outcome, String message, Optional<String> verb, Optional<String> dataset) {
            this(commandId, outcome, message, verb, dataset, Message.NONE);
        }

        /** Creates a result without verb and dataset. */
        public CommandResult(String commandId, Outcome outcome, Message message) {
            this(commandId, outcome, message, Optional.empty(), Optional.empty());
        }

        /** Creates a result without verb, dataset and code. */
        public CommandResult(String commandId, Outcome outcome, String message) {
            this(commandId, outcome, message, Optional.empty(), Optional.empty());
        }
    }

    /** Result of a command. */
    enum Outcome {
        /** It was executed. */
        DONE,
        /** It was rejected. */
        REFUSED,
        /** It failed during execution. */
        FAILED
    }

    /**
     * See {@link EventType#REDEPLOY_STEP}.
     *
     * @param commandId id of the command
     * @param verb verb of a {@link DeploymentVerb}
     * @param release the new release
     * @param parallelism the new parallelism
     * @param before the previous release
     * @param parallelismBefore the previous parallelism
     * @param savepoint path of the savepoint, once it is written
     * @param message description of this step for people
     * @param millis milliseconds since the command was accepted
     */
    record RedeployStep(
            String commandId,
            String verb,
            DeploymentStep step,
            String release,
            int parallelism,
            String before,
            int parallelismBefore,
            Optional<String> savepoint,
            Optional<String> message,
            long millis,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Message coded)
            implements EventData {

        public RedeployStep {
            message = message.map(UntrustedText::message);
            coded = coded.beside(message.orElse(""));
        }

        public RedeployStep(
                String commandId,
                String verb,
                DeploymentStep step,
                String release,
                int parallelism,
                String before,
                int parallelismBefore,
                Optional<String> savepoint,
                Optional<String> message,
                long millis) {
            this(
                    commandId,
                    verb,
                    step,
                    release,
                    parallelism,
                    before,
                    parallelismBefore,
                    savepoint,
                    message,
                    millis,
                    Message.NONE);
        }
    }
}
