package io.landfall.bot.chat.telegram;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MessageLengthTest {
    @Test
    void leavesWhatFitsWithoutItsMarkup() {
        assertThat(MessageLength.fit("<b>a&lt;</b>c", 3)).isEqualTo("<b>a&lt;</b>c");
    }

    @Test
    void cutsBetweenCharactersAndClosesTags() {
        assertThat(MessageLength.fit("<i>a</i><b><code>&lt;cd</code></b>", 3))
                .isEqualTo("<i>a</i><b><code>&lt;…</code></b>");
        assertThat(MessageLength.fit("a📊📊", 3)).isEqualTo("a…");
    }
}
