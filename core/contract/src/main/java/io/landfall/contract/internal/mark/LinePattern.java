package io.landfall.contract.internal.mark;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What some lines have in common. All conditions that are given must hold. In texts, {@code #} stands for digits or the name of a
 * month. A column is named by its header: {@code Sum}, {@code Sum [2]} for the second of that name, or {@code [3]} for the third field.
 *
 * @param in the column of the label, which must be filled; without it, the label is the first filled cell
 * @param text the whole label
 * @param empty the columns without a value
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record LinePattern(
        @JsonSetter(nulls = Nulls.AS_EMPTY) String in,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String text,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String starts,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String ends,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> empty,
        Optional<Integer> outline,
        Optional<Integer> indent,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Trait> traits) {
    /** Fits every line. */
    public static final LinePattern ANY =
            new LinePattern("", "", "", "", List.of(), Optional.empty(), Optional.empty(), List.of());

    public LinePattern {
        empty = List.copyOf(empty);
        traits = List.copyOf(traits);
    }

    /** What a line can be like. */
    public enum Trait {
        BOLD,
        NOT_BOLD,
        /** By two steps or spaces at least; a single space is often a slip. */
        INDENTED,
        /** Its first words have no small letters. */
        CAPITALS,
        /** Its first filled cell is a label, unless it stands alone in a later column. */
        NUMBERS,
        NO_NUMBERS,
        /** An empty line is above it. */
        AFTER_GAP,
        /** The next line is deeper in the outline, or further indented. */
        PARENT;

        /** Its name in contracts. */
        @JsonValue
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public LinePattern labelled(String column, String whole, String start, String end) {
        return new LinePattern(column, whole, start, end, empty, outline, indent, traits);
    }

    public LinePattern with(Trait trait) {
        return new LinePattern(
                in,
                text,
                starts,
                ends,
                empty,
                outline,
                indent,
                Stream.concat(traits.stream(), Stream.of(trait)).toList());
    }

    /** For people, such as {@code Sum of…}; empty if any label fits. */
    public String label() {
        return starts.isEmpty() && ends.isEmpty() ? text : starts + "…" + ends;
    }
}
