package io.landfall.contract.internal.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the contract and people have decided about a version.
 *
 * @param successor the id of the version that took its place; empty if none did
 * @param line the id of the first version of which this one is an edit, or its own. Answers about a version hold for its edits.
 * @param links what people answered about the rows that it shares with others
 * @param doubt what a person should decide. A version that is accepted with a doubt is amber.
 * @param returned set while it is left out because a person has returned it to its sender
 * @param turn higher than that of each version that was at its path before it, whatever their times of modification
 */
public record Decision(
        Status status,
        String successor,
        String line,
        List<Link> links,
        Optional<Doubt> doubt,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Returned> returned,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int turn) {
    public Decision {
        links = List.copyOf(links);
    }

    /** When a version was returned, and what its sender should read; external text. */
    public record Returned(Instant at, String comment) {
        public static final int MAX_LENGTH = 500;
    }

    /** Only accepted versions have rows that count. */
    public enum Status {
        /** Its rows count, except those that other accepted versions displace. */
        ACCEPTED,
        /** It waits for the answer to its doubt. */
        WAITING,
        /** A person left it out, or undid its arrival. */
        LEFT_OUT,
        /** An edit of it counts instead. */
        EDITED,
        /** Other rows were saved under its name, and the contract overwrites by name. */
        OVERWRITTEN,
        /** Another file counts instead, by an answer or as the same delivery. */
        REPLACED,
        WITHDRAWN,
        /** It was withdrawn or old, and nothing but its hash is left. */
        ERASED,
        /** It is older than the contract keeps rows. The state knows its bytes only while a path holds them. */
        EXPIRED
    }

    /**
     * An answer about the versions of another line. Only a waiting version has {@code REPLACE}: a person has ordered that.
     *
     * @param rows how many rows it was about; more of them are asked anew
     * @param rank of two versions that update each other, that with the higher rank counts
     */
    public record Link(String line, Doubt.Answer answer, long rows, int rank) {}

    /** Of a version that has not been compared yet. */
    public static Decision first(String id) {
        return new Decision(Status.WAITING, "", id, List.of(), Optional.empty(), Optional.empty(), 0);
    }

    /** With another status, which ends its doubt and an order to replace others. */
    public Decision to(Status other, String next) {
        List<Link> kept = links.stream()
                .filter(link -> link.answer() != Doubt.Answer.REPLACE)
                .toList();
        return new Decision(other, next, line, kept, Optional.empty(), Optional.empty(), turn);
    }

    /** Whether it waits only until the job has read it again with the corrections of others. */
    public boolean awaitsCorrections() {
        return doubt.filter(open -> open.topic() == Doubt.Topic.CARRYING).isPresent();
    }

    public Decision doubting(Optional<Doubt> other) {
        return new Decision(status, successor, line, links, other, returned, turn);
    }

    public Decision linked(String otherLine, List<Link> others) {
        return new Decision(status, successor, otherLine, others, doubt, returned, turn);
    }

    Decision withTurn(int other) {
        return new Decision(status, successor, line, links, doubt, returned, other);
    }

    public Decision returning(Returned how) {
        return new Decision(
                Status.LEFT_OUT, "", line, to(Status.LEFT_OUT, "").links, Optional.empty(), Optional.of(how), turn);
    }
}
