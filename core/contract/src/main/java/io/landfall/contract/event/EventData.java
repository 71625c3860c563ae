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
 * The data of events, with one record per event type. The members are described in {@code schema/event/<type>.json}. A text
 * for people is English; {@code coded} beside it is the same as a {@link Message}, for readers in any language. Constructors
 * take either of them, and shorten what is too long for an event.
 */
public sealed interface EventData {

    /** See {@link EventType#FILE_ARRIVED}. */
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

    /** See {@link EventType#FILE_LANDED}. */
    record FileLanded(FileRef file, long bytes, String sha256, String rawPath, int ranges) implements EventData {}

    /** See {@link EventType#FILE_PROGRESS}. */
    record FileProgress(FileRef file, int rangesDone, int ranges, long rowsRead) implements EventData {}

    /** See {@link EventType#FILE_VALIDATED}. */
    record FileValidated(
            FileRef file,
            RowCounts rows,
            Map<String, Long> rejectsByRule,
            List<RejectedLine> firstRejects,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> notes,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<Message> codedNotes,

            Optional<FileReading> reading,
            Optional<String> sender)
            implements EventData {

        public FileValidated {
            sender = sender.map(UntrustedText::message);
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
                List<String> notes,
                List<Message> codedNotes,
                Optional<FileReading> reading) {
            this(file, rows, rejectsByRule, firstRejects, notes, codedNotes, reading, Optional.empty());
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

    /** See {@link EventType#FILE_PREPROCESSED}. */
    record FilePreprocessed(FileRef file, long rowsStored, long rowsSkipped, List<String> steps) implements EventData {

        public FilePreprocessed {
            steps = EventLimits.notes(steps, EventLimits.NOTES);
        }
    }

    /** See {@link EventType#FILE_SEALED}. */
    record FileSealed(
            FileRef file,
            RowCounts rows,
            String contractVersion,
            String ledgerPath,
            List<String> curated,
            List<String> quarantine,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unusual)
            implements EventData {

        public FileSealed {
            curated = EventLimits.paths(curated);
            quarantine = EventLimits.paths(quarantine);
        }

        public FileSealed(
                FileRef file,
                RowCounts rows,
                String contractVersion,
                String ledgerPath,
                List<String> curated,
                List<String> quarantine) {
            this(file, rows, contractVersion, ledgerPath, curated, quarantine, false);
        }
    }

    /** See {@link EventType#FILE_FAILED}. */
    record FileFailed(
            FileRef file,
            String stage,
            String reason,
            String message,
            Message coded,
            Optional<Question> question,
            Optional<FileReading> reading,
            Optional<String> sender)
            implements EventData {

        public FileFailed {
            sender = sender.map(UntrustedText::message);
            message = UntrustedText.message(message);
            coded = coded.beside(message);
            question = question.map(Choices::shortened);
        }

        public FileFailed(
                FileRef file,
                String stage,
                String reason,
                String message,
                Message coded,
                Optional<Question> question,
                Optional<FileReading> reading) {
            this(file, stage, reason, message, coded, question, reading, Optional.empty());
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

    /** See {@link EventType#FILE_CLEARED}. */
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

    /** See {@link EventType#FILE_CORRECTED}. */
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

    /** See {@link EventType#FILE_WITHDRAWN}. */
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

    /** See {@link EventType#MOUNT}. */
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

    /** See {@link EventType#SERVICE}. */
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

        /** Whether this is news: another state, or another list of unpublished rows, warnings about sources or kept copies. */
        public boolean differsFrom(ServiceState knownState, String knownDetail) {
            return state != knownState
                    || ((service.equals("publish") || service.equals("sources") || service.startsWith("kept"))
                            && state == ServiceState.FAILING
                            && !detail.equals(knownDetail));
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

    /** See {@link EventType#DATASETS}. */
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

    /** See {@link EventType#REPORT_READY}. */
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
            Optional<String> commandId,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<ReportField> fields,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean undated)
            implements EventData {

        /** Of a report whose days are those of its data. */
        public ReportReady(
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
                Optional<String> commandId,
                List<ReportField> fields) {
            this(
                    reportId, dataset, form, file, from, to, title, fileName, revision, documents, commandId, fields,
                    false);
        }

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
            fields = fields.stream().limit(ReportField.MAX_FIELDS).toList();
        }

        /** A report without fields. */
        public ReportReady(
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
                Optional<String> commandId) {
            this(reportId, dataset, form, file, from, to, title, fileName, revision, documents, commandId, List.of());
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

    /** See {@link EventType#REPORT_DELIVERED}. */
    record ReportDelivered(String reportId, String dataset, String channel, String recipient) implements EventData {}

    /** See {@link EventType#COMMAND}. The event's id is the command's id. */
    record Command(String verb, Map<String, String> arguments, String requestedBy) implements EventData {}

    /** See {@link EventType#COMMAND_RESULT}. */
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

    /** See {@link EventType#REDEPLOY_STEP}. */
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
