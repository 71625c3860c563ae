package io.landfall.contract.dataset;

import io.landfall.contract.internal.closing.Harmless;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.contract.source.Source;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Which files of the dataset's folder are processed, which companion files they need, and what happens to them
 * afterwards.
 *
 * @param include globs (java.nio syntax); a file's path below {@code inbox/<dataset>/} must match one ({@code
 *     landfall.filePattern})
 * @param exclude globs of files that are ignored ({@code landfall.exclude})
 * @param checksum the sidecar file that each file must come with ({@code landfall.checksum})
 * @param companions files of the same stem that belong to it ({@code landfall.companions})
 * @param companionWait how long a file and its companions wait for each other
 * @param duplicates what happens to content that was already stored ({@code landfall.duplicates})
 * @param after what happens to the file in the inbox after it is sealed ({@code landfall.after})
 * @param keep how long it is kept on HDFS
 * @param publish where its rows are published
 * @param deliveries which files are expected regularly ({@code slaProperties})
 * @param largestFile the most bytes that a file should have ({@code slaProperties})
 * @param source the API or topic that rows come from besides, or instead ({@code servers})
 * @param folder the dataset's folder in the inbox, unless it has the dataset's name and is its own ({@code landfall.folder})
 */
public record ArrivalRules(
        @Harmless List<String> include,
        @Harmless List<String> exclude,
        @Harmless Checksum checksum,
        @Harmless List<Companion> companions,
        @Harmless Duration companionWait,
        Duplicates duplicates,
        @Harmless After after,
        KeepRules keep,
        PublishRules publish,
        @Harmless Optional<DeliveryRules> deliveries,
        @Harmless Optional<Long> largestFile,
        @Harmless Optional<Source> source,
        @Harmless Optional<Folder> folder) {

    /** Default time that a file and its companions wait for each other. */
    public static final Duration DEFAULT_WAIT = Duration.ofMinutes(10);

    public ArrivalRules {
        include = List.copyOf(include);
        exclude = List.copyOf(exclude);
        companions = List.copyOf(companions);
    }

    /** Rules for the folder with the dataset's name. */
    public ArrivalRules(
            List<String> include,
            List<String> exclude,
            Checksum checksum,
            List<Companion> companions,
            Duration companionWait,
            Duplicates duplicates,
            After after,
            KeepRules keep,
            PublishRules publish,
            Optional<DeliveryRules> deliveries,
            Optional<Long> largestFile,
            Optional<Source> source) {
        this(
                include,
                exclude,
                checksum,
                companions,
                companionWait,
                duplicates,
                after,
                keep,
                publish,
                deliveries,
                largestFile,
                source,
                Optional.empty());
    }

    /**
     * A folder in the inbox itself.
     *
     * @param name external text
     * @param shared whether it has tables of other kinds, too; a file that no pattern takes then goes by its header
     */
    public record Folder(String name, boolean shared) {
        public static final String PROPERTY = "landfall.folder";

        /** Whether a contract can name a folder. */
        public static boolean isName(String name) {
            return name.matches("[^/\\\\\\p{Cntrl}]{1,200}") && !InboxNames.isIgnored(name);
        }
    }

    /** Default rules for files that match a glob. */
    public static ArrivalRules of(String include) {
        return new ArrivalRules(
                List.of(include),
                List.of(),
                Checksum.OPTIONAL,
                List.of(),
                DEFAULT_WAIT,
                Duplicates.SKIP,
                After.KEEP,
                KeepRules.ALL,
                PublishRules.DEFAULT,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The endings of a companion's file, its own first. A YAML may have either of the usual two, unless another companion has that. */
    public List<String> suffixesOf(Companion companion) {
        String own = companion.suffix();
        String other = own.endsWith(".yml") ? own.replaceFirst("yml$", "yaml") : own.replaceFirst("\\.yaml$", ".yml");
        boolean isTaken =
                other.equals(own) || companions.stream().map(Companion::suffix).anyMatch(other::equals);
        return isTaken ? List.of(own) : List.of(own, other);
    }

    /** The endings of all companions' files. */
    public List<String> companionSuffixes() {
        return companions.stream().flatMap(each -> suffixesOf(each).stream()).toList();
    }

    /** Whether a checksum file is required. One that exists is always checked. */
    public enum Checksum {
        /** {@code <name>.sha256} and {@code <name>.md5} are optional. */
        OPTIONAL,
        /** {@code <name>.sha256} is required. */
        SHA256,
        /** {@code <name>.md5} is required. */
        MD5
    }

    /** What happens to a file whose content was already stored under another name or modification time. */
    public enum Duplicates {
        /** It is reported as a duplicate, and its rows are not stored again. */
        SKIP,
        /** It is stored like any other. */
        STORE
    }

    /** What happens to the file in the inbox after it is sealed. */
    public enum After {
        /** It stays. */
        KEEP,
        /** It is moved to the archive folder. */
        ARCHIVE,
        /** It is deleted; the untouched copy on HDFS stays. */
        DELETE
    }
}
