package io.landfall.history.decision;

import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.message.Message;
import io.landfall.rows.series.RelationRules;
import java.util.List;

/**
 * One reason to doubt a version.
 *
 * @param other the version that it is about; the doubted one itself if its rows have another sender's mark
 * @param rows how many rows it concerns
 * @param kind decides what follows for a version that arrives; one that counts already is amber at most
 * @param recommended {@code KEEP} stands for {@code STORE}, with the offer to keep corrections
 * @param recommendsNone whether that answer is only the likeliest, and not safe to take without a person
 * @param revises whether it is about rows with the same identity and other values
 */
record Finding(
        Doubt.Topic topic,
        Version other,
        long rows,
        DoubtKind kind,
        Doubt.Answer recommended,
        Message text,
        boolean recommendsNone,
        boolean revises) {

    Finding(Doubt.Topic topic, Version other, long rows, DoubtKind kind, Doubt.Answer recommended, Message text) {
        this(topic, other, rows, kind, recommended, text, false, false);
    }

    static Finding of(Doubt.Topic topic, Version other, long rows, DoubtKind kind, Doubt.Answer recommended) {
        Message text = switch (topic) {
            case FOREIGN ->
                Message.of("doubt.foreign").with("file", other.name()).with("rows", rows);
            case NAME_REUSED -> Message.of("doubt.name-reused").with("file", named(other));
            case MOVED_ON ->
                Message.of("doubt.moved-on").with("file", named(other)).with("rows", rows);
            case FEWER_ROWS ->
                Message.of("doubt.fewer-rows").with("file", named(other)).with("rows", rows);
            case OVERLAP -> Message.of("doubt.overlap").with("file", named(other));
            case REPEATS ->
                Message.of("doubt.repeats").with("file", named(other)).with("rows", rows);
            case UNCOMPARED -> Message.of("doubt.uncompared").with("file", named(other));
            case CLOSED -> throw new IllegalArgumentException("a closed period is about no other version");
            case CORRECTED, CARRYING -> Message.of("cell.doubt.unknown").with("file", other.name());
            case LATE -> Message.of("doubt.late").with("file", named(other)).with("rows", rows);
        };
        return new Finding(topic, other, rows, kind, recommended, text);
    }

    /** About one of the exports before a {@link MovedStart}. The text names only the last of them. */
    static Finding movedStart(Version old, Version last) {
        return new Finding(
                Doubt.Topic.OVERLAP,
                old,
                old.stored().rows(),
                DoubtKind.LOSS,
                Doubt.Answer.REPLACE,
                Message.of("doubt.moved-start").with("file", named(last)));
    }

    /** The doubted version seems to be the other one with another date or sender. */
    static Finding ofSuccessor(Version other, Message text) {
        return new Finding(
                Doubt.Topic.NAME_REUSED, other, other.stored().rows(), DoubtKind.CONFLICT, Doubt.Answer.REPLACE, text);
    }

    /** Whether it is {@link #ofSuccessor}. */
    boolean isOfSuccessor() {
        return topic == Doubt.Topic.NAME_REUSED && recommended == Doubt.Answer.REPLACE;
    }

    static Finding uncompared(Version damaged) {
        return of(Doubt.Topic.UNCOMPARED, damaged, 0, DoubtKind.REMARK, Doubt.Answer.STORE);
    }

    /** A lasting answer about repeated rows does not hold for it. */
    static Finding hiddenEdit(Version other, long rows) {
        Message text =
                Message.of("doubt.edits-updated").with("file", named(other)).with("rows", rows);
        return new Finding(Doubt.Topic.OVERLAP, other, rows, DoubtKind.CONFLICT, Doubt.Answer.UPDATE, text);
    }

    /** The names show a correction, but the rows don't show which of several it is about. */
    static Finding unpaired(Version other) {
        Message text = Message.of("doubt.overlap").with("file", named(other));
        return new Finding(Doubt.Topic.REPEATS, other, 0, DoubtKind.CONFLICT, Doubt.Answer.UPDATE, text, true, true);
    }

    Finding contradictingKey() {
        Message reason =
                Message.of("doubt.other-texts").with("file", named(other)).with("rows", rows);
        return new Finding(topic, other, rows, kind, Doubt.Answer.ADD, reason);
    }

    /** Adds which of the two files is the corrected one, if their names show it. */
    Finding withRevision(RelationRules rules, Version version) {
        boolean isCopy = rules.isCorrectedCopy(version, other, rows);
        if (!isCopy && !rules.isCorrectedCopy(other, version, rows)) {
            return this;
        }
        Message both = isCopy
                ? Message.of("doubt.corrects").with("reason", text)
                : Message.of("doubt.corrected").with("reason", text);
        return new Finding(topic, other, rows, kind, recommended, both, recommendsNone, revises);
    }

    /** With it, the whole question has no recommendation. */
    Finding withoutRecommendation() {
        return new Finding(topic, other, rows, kind, recommended, text, true, revises);
    }

    /** The two versions share their rows by chance. */
    Finding byChance() {
        return new Finding(topic, other, rows, kind, Doubt.Answer.ADD, text, false, revises);
    }

    /** Also names a finding that speaks against its answer, and that no answer is about. */
    Finding despite(Finding against) {
        Message both = Message.all(List.of(against.text, text));
        return new Finding(topic, other, rows, kind, recommended, both, true, revises);
    }

    /** About pairs of which only so many are equal. */
    Finding revising(long equal) {
        Message reason = 2 * equal < rows
                ? Message.of("doubt.revises").with("file", named(other)).with("rows", rows - equal)
                : Message.of("doubt.repeats").with("file", named(other)).with("rows", equal);
        return new Finding(topic, other, rows, kind, recommended, reason, recommendsNone, true);
    }

    /** Whether its answer drops most rows of the other version. */
    boolean losesMost() {
        return topic == Doubt.Topic.FEWER_ROWS && 2 * rows > other.stored().rows();
    }

    static Message named(Version version) {
        return version.facts()
                .span()
                .map(span -> Message.of("doubt.file-with-span")
                        .with("file", version.name())
                        .with("from", span.first().toLocalDate())
                        .with("to", span.last().toLocalDate()))
                .orElse(Message.of("doubt.file").with("file", version.name()));
    }

    /** Whether it is only accepted or refused, since no answer relates the two versions. */
    boolean isOnlyAccepted() {
        return topic == Doubt.Topic.FOREIGN
                || topic == Doubt.Topic.LATE
                || topic == Doubt.Topic.UNCOMPARED
                || topic == Doubt.Topic.CORRECTED;
    }

    /**
     * A lasting answer neither ends a file for a few repeated rows, nor doubles the changed items of a snapshot. Other figures without
     * any date may be those of another month, so it ends them only as recommended.
     */
    boolean allowsUnasked(Doubt.Answer answer) {
        if (revises
                && RelationRules.isUndated(other)
                && answer != Doubt.Answer.ADD
                && (recommendsNone || answer != recommended)) {
            return false;
        }
        if (isOfSuccessor()) {
            return answer == Doubt.Answer.REPLACE && !recommendsNone;
        }
        return answer == Doubt.Answer.REPLACE
                ? topic != Doubt.Topic.REPEATS || 2 * rows >= other.stored().rows()
                : answer != Doubt.Answer.UPDATE || !excludesUpdate();
    }

    /** Whether the two overlap with rows that an update would not recognise. */
    boolean excludesUpdate() {
        return topic == Doubt.Topic.OVERLAP && recommended != Doubt.Answer.UPDATE;
    }
}
