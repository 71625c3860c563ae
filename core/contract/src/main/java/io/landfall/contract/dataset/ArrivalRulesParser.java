package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.dataset.ArrivalRules.After;
import io.landfall.contract.dataset.ArrivalRules.Checksum;
import io.landfall.contract.dataset.ArrivalRules.Duplicates;
import io.landfall.contract.dataset.ArrivalRules.Folder;
import io.landfall.contract.source.Source;
import java.util.Optional;
import java.util.Set;

/** Parses the {@code landfall.…} properties that make {@link ArrivalRules}. */
final class ArrivalRulesParser {
    private static final String FILE_PATTERN = "landfall.filePattern";
    private static final String EXCLUDE = "landfall.exclude";
    private static final String CHECKSUM = "landfall.checksum";
    private static final String COMPANIONS = "landfall.companions";
    private static final String DUPLICATES = "landfall.duplicates";
    private static final String AFTER = "landfall.after";
    private static final String KEEP = "landfall.keep";
    private static final String PUBLISH = "landfall.publish";

    /** The properties that are read here. */
    static final Set<String> PROPERTIES =
            Set.of(FILE_PATTERN, EXCLUDE, CHECKSUM, COMPANIONS, DUPLICATES, AFTER, KEEP, PUBLISH, Folder.PROPERTY);

    private ArrivalRulesParser() {}

    /** The rules, given the companions that {@link #companions} parsed. */
    static ArrivalRules read(
            ContractDocument document,
            ContractProblems problems,
            CustomProperties properties,
            FileFormat format,
            CompanionsParser companions) {
        JsonPointer include = properties.value(FILE_PATTERN);
        FilePatternsParser globs =
                FilePatternsParser.read(document, problems, include, properties.value(EXCLUDE), format);
        companions.checkAgainst(globs);
        Optional<Source> source = SourceParser.read(document, problems);
        return new ArrivalRules(
                globs.include(),
                globs.exclude(),
                document.choice(properties.value(CHECKSUM), Checksum.OPTIONAL),
                companions.companions(),
                companions.longestWait(),
                // Two answers may be the same, such as an empty one.
                document.choice(properties.value(DUPLICATES), source.isPresent() ? Duplicates.STORE : Duplicates.SKIP),
                document.choice(properties.value(AFTER), After.KEEP),
                KeepRulesParser.read(document, properties.value(KEEP)),
                PublishRulesParser.read(document, problems, properties.value(PUBLISH)),
                DeliveryRulesParser.read(document, problems),
                DeliveryRulesParser.largestFile(document),
                source,
                folder(document, problems, properties.value(Folder.PROPERTY)));
    }

    private static Optional<Folder> folder(ContractDocument document, ContractProblems problems, JsonPointer place) {
        JsonPointer namePlace = document.at(place).isObject() ? place.appendProperty("name") : place;
        Optional<String> name = document.text(namePlace);
        name.filter(given -> !Folder.isName(given))
                .ifPresent(given -> problems.value(
                        namePlace,
                        MessageExcerpt.quoted(given) + " must be the name of one folder in the inbox, such as Sales"));
        return name.map(
                given -> new Folder(given, document.at(place).path("shared").asBoolean()));
    }

    /** The companions that a contract's properties declare. */
    static CompanionsParser companions(
            ContractDocument document, ContractProblems problems, CustomProperties properties) {
        return CompanionsParser.read(document, problems, properties.value(COMPANIONS));
    }
}
