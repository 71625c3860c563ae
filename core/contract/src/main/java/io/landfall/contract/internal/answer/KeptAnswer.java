package io.landfall.contract.internal.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.text.UntrustedText;
import java.util.List;

/**
 * What a person answered in {@code combine}: an item of {@code landfall.answers}.
 *
 * @param question equal whenever the same question is asked again
 * @param answer what identifies the choice
 * @param files the beginnings of the SHA-256 of the files that it was given for, in order; none if it was for a draft
 * @param text question and answer for people
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record KeptAnswer(
        String question,
        String answer,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> files,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String text) {
    public static final String PROPERTY = "landfall.answers";

    private static final int MAX_TEXT = 250;

    /** Sorts the files, and shortens the text. */
    public KeptAnswer {
        files = files.stream().distinct().sorted().toList();
        text = UntrustedText.line(text, MAX_TEXT);
    }
}
