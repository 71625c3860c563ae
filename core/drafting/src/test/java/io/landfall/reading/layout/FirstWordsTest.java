package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstWordsTest {

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "1200", "1.2.", "***"})
    void aTextWithoutWordsStartsWithNoWordOfAnyList(String text) {
        assertThat(Meaning.values()).noneMatch(meaning -> Vocabulary.starts(meaning, text));
    }

    @Test
    void numbersBeforeTheFirstWordDoNotCount() {
        assertThat(Vocabulary.starts(Meaning.PART, "1.2. в том числе уголь")).isTrue();
    }
}
