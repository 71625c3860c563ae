package io.landfall.drafting.draft;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.reading.header.HeaderHistory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The dataset whose files have nearly the same columns as a new file.
 *
 * @param dataset its name
 * @param differences of their columns, in words; none if they have the same
 */
public record SimilarContract(String dataset, List<Message> differences) {
    /** Two datasets with at least this share of their columns in common may be the same. */
    private static final double LEAST_COMMON = 0.6;

    private static final int NAMED = 3;
    private static final int LONGEST_NAME = 40;

    public SimilarContract {
        differences = List.copyOf(differences);
    }

    /** The most similar of some contracts, if any is similar. */
    public static Optional<SimilarContract> of(DatasetContract draft, Collection<DatasetContract> contracts) {
        Set<String> found = sources(draft);
        double most = LEAST_COMMON;
        DatasetContract similar = null;
        for (DatasetContract contract : contracts) {
            Set<String> declared = sources(contract);
            long common = found.stream().filter(declared::contains).count();
            double share = common / (double) Math.max(found.size(), declared.size());
            if (share >= most && (contract.format() == draft.format() || contract.findsLayout())) {
                most = share;
                similar = contract;
            }
        }
        return Optional.ofNullable(similar)
                .map(contract -> new SimilarContract(contract.dataset(), differences(found, sources(contract))));
    }

    private static Set<String> sources(DatasetContract contract) {
        return contract.columns().stream()
                .filter(column -> column.fromName().isEmpty())
                .map(Column::source)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static List<Message> differences(Set<String> found, Set<String> declared) {
        List<Message> differences = new ArrayList<>();
        Set<String> unexpected = new LinkedHashSet<>(found);
        unexpected.removeAll(declared);
        List<String> before = List.copyOf(declared);
        List<String> after = List.copyOf(found);
        List<Integer> continued =
                HeaderHistory.continued(HeaderHistory.Field.named(before), HeaderHistory.Field.named(after));
        for (String name : declared) {
            if (!found.contains(name)) {
                Optional<String> instead = Optional.of(continued.indexOf(before.indexOf(name)))
                        .filter(field -> field >= 0)
                        .map(after::get);
                instead.ifPresent(unexpected::remove);
                differences.add(instead.map(other -> Message.of("draft.column-renamed")
                                .with("column", shown(name))
                                .with("found", shown(other)))
                        .orElse(Message.of("draft.column-missing").with("column", shown(name))));
            }
        }
        unexpected.forEach(
                name -> differences.add(Message.of("draft.column-new").with("column", shown(name))));
        return differences;
    }

    private static String shown(String name) {
        return "'" + UntrustedText.line(name, LONGEST_NAME) + "'";
    }

    /** Such as "like climate-daily, but 'tmax' is missing". */
    public Message inWords() {
        if (differences.isEmpty()) {
            return Message.of("draft.same-columns").with("dataset", dataset);
        }
        int more = differences.size() - NAMED;
        return Message.of("draft.similar")
                .with("dataset", dataset)
                .with("differences", differences.subList(0, Math.min(NAMED, differences.size())))
                .with("more", more > 0 ? Message.of("draft.more-differences").with("count", more) : Message.NONE);
    }
}
