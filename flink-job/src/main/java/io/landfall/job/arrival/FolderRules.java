package io.landfall.job.arrival;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.layout.CorrectionName;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.sender.Senders;
import io.landfall.contract.text.Glob;
import io.landfall.rows.inspection.ChecksumFile;
import io.landfall.rows.validation.RuleScreen;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Classifies the files in a dataset's folder by name, as the contract declares. */
public final class FolderRules {

    private final String dataset;
    private final String contract;
    private final ArrivalRules arrival;
    private final Shape shape;
    private final Senders senders;
    private final Space space;
    private final boolean hasSql;
    private final List<Glob> include;
    private final List<Glob> exclude;

    /** The rules of the other datasets with the same folder. */
    private List<FolderRules> neighbours = List.of();

    /**
     * What {@link ContentCompleteness} needs to know of the format.
     *
     * @param format the declared format
     * @param charset the declared charset
     * @param trailer the declared last record
     */
    record Shape(FileFormat format, String charset, Optional<Trailer> trailer) {
        /** Comma-separated UTF-8 without a trailer. */
        static final Shape PLAIN = new Shape(FileFormat.CSV, "UTF-8", Optional.empty());

        static final Shape WORKBOOK = new Shape(FileFormat.XLSX, "UTF-8", Optional.empty());
    }

    /** Whether new files must wait for space. */
    enum Space {
        ENOUGH,
        /** The dataset takes all that its contract allows. */
        DATASET_FULL,
        DISK_FULL
    }

    /** The role of a file in a dataset's folder. */
    enum Role {
        /** A data file. */
        DATA,
        /** A companion of a data file. */
        COMPANION,
        /** A checksum file. */
        CHECKSUM,
        /** No pattern of the contract matches it. */
        UNCLAIMED,
        /** The contract excludes it. */
        EXCLUDED
    }

    /**
     * Rules of one dataset.
     *
     * @param contract SHA-256 of the contract that they are from
     * @param space whether there is room for new files
     * @param hasSql whether SQL goes over each file
     */
    FolderRules(
            String dataset,
            String contract,
            ArrivalRules arrival,
            Senders senders,
            Shape shape,
            Space space,
            boolean hasSql) {
        this.dataset = dataset;
        this.contract = contract;
        this.arrival = arrival;
        this.shape = shape;
        this.senders = senders;
        this.space = space;
        this.hasSql = hasSql;
        this.include = arrival.include().stream().map(Glob::of).toList();
        this.exclude = arrival.exclude().stream().map(Glob::of).toList();
    }

    static FolderRules of(DatasetContract contract, Space space) {
        CsvDialect csv = contract.csv();
        return new FolderRules(
                contract.dataset(),
                contract.sha256(),
                contract.arrival(),
                contract.senders(),
                new Shape(contract.format(), csv.charset(), csv.trailer()),
                space,
                RuleScreen.needsSql(contract));
    }

    String dataset() {
        return dataset;
    }

    /** Whether a contract takes or excludes a path below its folder. */
    public static Predicate<String> claims(DatasetContract contract) {
        FolderRules rules = of(contract, Space.ENOUGH);
        return path -> {
            int name = path.lastIndexOf('/') + 1;
            return rules.ownRole(path.substring(0, name), path.substring(name)) != Role.UNCLAIMED;
        };
    }

    /** The name of the folder in the inbox. */
    String folder() {
        return arrival.folder().map(ArrivalRules.Folder::name).orElse(dataset);
    }

    /** Groups rules by their folders, and lets each know its neighbours. */
    static Map<String, List<FolderRules>> byFolder(Collection<FolderRules> all) {
        Map<String, List<FolderRules>> byFolder = all.stream().collect(Collectors.groupingBy(FolderRules::folder));
        byFolder.values()
                .forEach(group -> group.forEach(rules -> rules.neighbours =
                        group.stream().filter(other -> !other.equals(rules)).toList()));
        return byFolder;
    }

    String contract() {
        return contract;
    }

    ArrivalRules arrival() {
        return arrival;
    }

    Space space() {
        return space;
    }

    /** The form of a data file. */
    Shape shape(String name) {
        if (CorrectionName.matches(dataset, name)) {
            return CorrectionName.isWorkbook(name) ? Shape.WORKBOOK : Shape.PLAIN;
        }
        return shape;
    }

    boolean hasCompanions() {
        return !arrival.companions().isEmpty();
    }

    /** How many small files of this dataset may be processed together. */
    int maxFilesInUnit() {
        return hasCompanions() || requiredChecksum().isPresent() ? 1 : FormUnits.maxFiles(hasSql);
    }

    /** The kind of checksum file that the contract requires, if any. */
    Optional<ChecksumFile.Kind> requiredChecksum() {
        return switch (arrival.checksum()) {
            case OPTIONAL -> Optional.empty();
            case SHA256 -> Optional.of(ChecksumFile.Kind.SHA256);
            case MD5 -> Optional.of(ChecksumFile.Kind.MD5);
        };
    }

    /**
     * The role of a file. In a shared folder the files of other datasets are excluded, and only the first dataset reports a file that
     * none takes.
     *
     * @param folder its folder below the dataset's, empty or ending with a slash
     */
    Role role(String folder, String name) {
        Role own = ownRole(folder, name);
        if (neighbours.isEmpty()) {
            return own;
        }
        String data =
                ChecksumFile.Kind.of(name).map(kind -> kind.dataName(name)).orElse(name);
        boolean isOfOther = ownRole(folder, data) == Role.UNCLAIMED
                && neighbours.stream()
                        .anyMatch(other ->
                                other.dataset.compareTo(dataset) < 0 || other.ownRole(folder, data) != Role.UNCLAIMED);
        return isOfOther ? Role.EXCLUDED : own;
    }

    private Role ownRole(String folder, String name) {
        if (CorrectionName.matches(dataset, name)) {
            return Role.DATA;
        }
        Optional<ChecksumFile.Kind> checksum = ChecksumFile.Kind.of(name);
        if (checksum.isPresent()) {
            String of = checksum.get().dataName(name);
            return InboxNames.isIgnored(of) || senders.matches(exclude, folder + of) ? Role.EXCLUDED : Role.CHECKSUM;
        }
        if (senders.matches(exclude, folder + name)) {
            return Role.EXCLUDED;
        }
        if (companionSuffix(name).isPresent()) {
            return Role.COMPANION;
        }
        return senders.matches(include, folder + name) ? Role.DATA : Role.UNCLAIMED;
    }

    /** The longest suffix of a companion that a name ends with. */
    Optional<String> companionSuffix(String name) {
        return arrival.companionSuffixes().stream()
                .filter(suffix -> name.length() > suffix.length() && name.endsWith(suffix))
                .max(Comparator.comparingInt(String::length));
    }

    /** Whether a file is a zip, which may contain its companions. */
    static boolean isArchive(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".zip");
    }
}
