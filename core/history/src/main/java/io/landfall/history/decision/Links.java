package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.rows.series.RelationRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and records what people answered about pairs of versions. */
public final class Links {
    private Links() {}

    /** The newest answer that lets two versions count together. */
    public static Optional<Decision.Link> between(Version one, Version other) {
        if (one.decision().links().isEmpty() && other.decision().links().isEmpty()) {
            return Optional.empty();
        }
        return Stream.concat(from(one, other), from(other, one))
                .filter(link -> link.answer() != Doubt.Answer.STORE && link.answer() != Doubt.Answer.REPLACE)
                .max(Comparator.comparingInt(Decision.Link::rank));
    }

    public static boolean is(Doubt.Answer answer, Version one, Version other) {
        return between(one, other).filter(link -> link.answer() == answer).isPresent();
    }

    /** Notes at a waiting version in whose place it is to count. */
    static Version replacing(Version version, List<Version> others) {
        List<Decision.Link> links = new ArrayList<>(version.decision().links());
        others.forEach(other -> links.add(new Decision.Link(other.decision().line(), Doubt.Answer.REPLACE, 0, 0)));
        return version.with(version.decision().linked(version.decision().line(), links));
    }

    /** The accepted versions that it is {@link #replacing}. */
    static List<Version> toReplace(Pending pending, Version version) {
        List<String> lines = version.decision().links().stream()
                .filter(link -> link.answer() == Doubt.Answer.REPLACE)
                .map(Decision.Link::line)
                .toList();
        return lines.isEmpty()
                ? List.of()
                : pending.all(other -> other.status() == Decision.Status.ACCEPTED
                        && lines.contains(other.decision().line()));
    }

    /** Lets the bytes of an erased version count if they come again. */
    static Version allowCopy(Version erased) {
        return allowsCopy(erased) ? erased : add(erased, erased, Doubt.Answer.ADD, 0);
    }

    static boolean allowsCopy(Version version) {
        return version.status() == Decision.Status.ERASED && is(Doubt.Answer.ADD, version, version);
    }

    /** Whether a person has accepted so many foreign or late rows. */
    static boolean accepts(Version version, Version other, long rows) {
        return from(version, other).anyMatch(link -> link.answer() == Doubt.Answer.STORE && link.rows() >= rows);
    }

    /** Whether two versions have more pairs than their update was about, and a person has let further rows of them count. */
    static boolean leaveRows(Version one, Version other, long pairs) {
        return between(one, other)
                        .filter(link -> link.answer() == Doubt.Answer.UPDATE && link.rows() < pairs)
                        .isPresent()
                && (accepts(one, other, 1) || accepts(other, one, 1));
    }

    /** Takes back what a person has accepted about another version, so that it is asked again. */
    static Version withoutAcceptance(Version version, Version other) {
        List<Decision.Link> links = new ArrayList<>(version.decision().links());
        links.removeIf(link -> link.line().equals(other.decision().line()) && link.answer() == Doubt.Answer.STORE);
        return version.with(version.decision().linked(version.decision().line(), links));
    }

    /** Ranks order all versions, so that no three can update each other in a circle. */
    static boolean outranks(Version one, Version other) {
        return Comparator.comparingInt(Links::updateRank)
                        .thenComparing(Version::id)
                        .compare(one, other)
                > 0;
    }

    private static int updateRank(Version version) {
        return version.decision().links().stream()
                .filter(link -> link.answer() == Doubt.Answer.UPDATE)
                .mapToInt(Decision.Link::rank)
                .max()
                .orElse(0);
    }

    static Version add(Version version, Version other, Doubt.Answer answer, long rows) {
        String line = other.decision().line();
        int rank = 1
                + Stream.of(version, other)
                        .flatMap(each -> each.decision().links().stream())
                        .mapToInt(Decision.Link::rank)
                        .max()
                        .orElse(0);
        List<Decision.Link> links = new ArrayList<>(version.decision().links());
        links.removeIf(link ->
                link.line().equals(line) && (link.answer() == Doubt.Answer.STORE) == (answer == Doubt.Answer.STORE));
        links.add(new Decision.Link(line, answer, rows, rank));
        return version.with(version.decision().linked(version.decision().line(), links));
    }

    /** Lets an answer hold for more rows. It keeps its rank, so the same version wins. */
    static Version widen(Version version, Version other, long rows) {
        List<Decision.Link> links = version.decision().links().stream()
                .map(link -> link.line().equals(other.decision().line()) && link.answer() != Doubt.Answer.STORE
                        ? new Decision.Link(link.line(), link.answer(), Math.max(rows, link.rows()), link.rank())
                        : link)
                .toList();
        return version.with(version.decision().linked(version.decision().line(), links));
    }

    /** An edit keeps the answers about its sender's own rows. Those about foreign rows were for one content. */
    static Version inherit(Pending pending, Version edit, Version before) {
        Stream<Decision.Link> kept = before.decision().links().stream()
                .filter(link -> link.answer() == Doubt.Answer.ADD
                        || (link.answer() == Doubt.Answer.UPDATE
                                && pending.find(link.line())
                                        .filter(other -> RelationRules.areOfTwoSenders(edit, other))
                                        .isEmpty()));
        String line = before.decision().line();
        Stream<Decision.Link> own = edit.decision().links().stream()
                .filter(link -> link.answer() == Doubt.Answer.STORE)
                .map(link -> link.line().equals(edit.decision().line())
                        ? new Decision.Link(line, link.answer(), link.rows(), link.rank())
                        : link);
        return edit.with(edit.decision().linked(line, Stream.concat(kept, own).toList()));
    }

    private static Stream<Decision.Link> from(Version one, Version other) {
        return one.decision().links().stream()
                .filter(link -> link.line().equals(other.decision().line()));
    }
}
