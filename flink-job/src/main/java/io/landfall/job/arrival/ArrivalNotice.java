package io.landfall.job.arrival;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import java.io.Serializable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What the watch over the inbox reports. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "notice")
@JsonSubTypes({
    @JsonSubTypes.Type(value = ArrivalNotice.SettledFile.class, name = "settled"),
    @JsonSubTypes.Type(value = ArrivalNotice.SettledFiles.class, name = "together"),
    @JsonSubTypes.Type(value = ArrivalNotice.SettlingFile.class, name = "settling"),
    @JsonSubTypes.Type(value = ArrivalNotice.UnknownFile.class, name = "unknown"),
    @JsonSubTypes.Type(value = ArrivalNotice.WaitingFile.class, name = "waiting"),
    @JsonSubTypes.Type(value = ArrivalNotice.ContractsSeen.class, name = "contracts"),
    @JsonSubTypes.Type(value = ArrivalNotice.FolderListed.class, name = "folder"),
    @JsonSubTypes.Type(value = ArrivalNotice.MountSeen.class, name = "mount")
})
public sealed interface ArrivalNotice extends Serializable {

    /** The dataset that it is about; {@link Layout#NO_DATASET} if none is. */
    default String about() {
        return Layout.NO_DATASET;
    }

    default List<SettledFile> settled() {
        return List.of();
    }

    /**
     * A file that has stopped changing and is complete as far as can be seen. Dataset, name, size, time and companions
     * name a version of it.
     *
     * @param contract SHA-256 of the contract that it was found under, and is processed under
     * @param name path below {@code inbox/<dataset>/}, with {@code /}; external text
     * @param bytes length
     * @param modified time of its last change
     * @param settledAt when it was found to be whole
     * @param checksum what its sidecar file says, as {@code sha256:<hex>} or {@code md5:<hex>}
     * @param companions files that came with it, in the contract's order
     */
    record SettledFile(
            String dataset,
            String contract,
            String name,
            long bytes,
            Instant modified,
            Instant settledAt,
            Optional<String> checksum,
            List<CompanionFile> companions)
            implements ArrivalNotice {

        public SettledFile {
            companions = List.copyOf(companions);
        }

        @Override
        public String about() {
            return dataset;
        }

        @Override
        public List<SettledFile> settled() {
            return List.of(this);
        }
    }

    /**
     * Small files of a dataset that settled together, and go on as one unit of work.
     *
     * @param files sorted by name, all found under one contract and last changed on one day (UTC), without companions and
     *     checksums
     */
    record SettledFiles(String dataset, List<SettledFile> files) implements ArrivalNotice {

        public SettledFiles {
            files = List.copyOf(files);
        }

        @Override
        public String about() {
            return dataset;
        }

        @Override
        public List<SettledFile> settled() {
            return files;
        }
    }

    /**
     * A file that no contract claims, when it has stopped changing.
     *
     * @param name path below the inbox
     * @param bytes length
     * @param modified time of its last change
     * @param seenAt when it was seen
     */
    record UnknownFile(String name, long bytes, Instant modified, Instant seenAt) implements ArrivalNotice {}

    /**
     * A companion as it lies in the inbox.
     *
     * @param companion what the contract calls it
     * @param name path below {@code inbox/<dataset>/}; external text
     * @param bytes length
     * @param modified time of its last change
     */
    record CompanionFile(String companion, String name, long bytes, Instant modified) implements Serializable {}

    /**
     * A file that has stopped changing and is not accepted yet. Reported once for each version and reason.
     *
     * @param name path below {@code inbox/<dataset>/}
     * @param bytes length
     * @param modified time of its last change
     * @param reason what it waits for, for people: reads on from "waits for"
     * @param seenAt when it was seen
     */
    record WaitingFile(
            String dataset, String name, long bytes, Instant modified, String reason, Instant seenAt, Message coded)
            implements ArrivalNotice {
        /** Notices in savepoints of 1.0 have no code. */
        public WaitingFile {
            coded = coded.beside(reason);
        }

        /** Takes the English text from the message. */
        public WaitingFile(String dataset, String name, long bytes, Instant modified, Message reason, Instant seenAt) {
            this(dataset, name, bytes, modified, reason.english(), seenAt, reason);
        }

        @Override
        public String about() {
            return dataset;
        }
    }

    /**
     * The watch has begun to use a set of contracts.
     *
     * @param number the set's
     */
    record ContractsSeen(int number) implements ArrivalNotice {}

    /**
     * The mount's state is another than before.
     *
     * @param state what it is now
     * @param detail what was seen
     * @param seenAt when
     */
    record MountSeen(MountState state, String detail, Instant seenAt, Message coded) implements ArrivalNotice {
        /** Notices in savepoints of 1.0 have no code. */
        public MountSeen {
            coded = coded.beside(detail);
        }

        /** Takes the English text from the message. */
        public MountSeen(MountState state, Message detail, Instant seenAt) {
            this(state, detail.english(), seenAt, detail);
        }
    }

    /** A hint that a large file has appeared or changed, and will be a {@link SettledFile} if it stays as it is. */
    record SettlingFile(String dataset, String contract, String name, long bytes, Instant modified)
            implements ArrivalNotice {
        @Override
        public String about() {
            return dataset;
        }
    }

    /**
     * A hint to compare a dataset's folder with its history. It names no file, so a replay can't mark one that is back.
     *
     * @param contract SHA-256 of the contract in force
     * @param hasSentinel whether the inbox has its sentinel file while it is mounted
     */
    record FolderListed(String dataset, String contract, boolean hasSentinel) implements ArrivalNotice {
        @Override
        public String about() {
            return dataset;
        }
    }
}
