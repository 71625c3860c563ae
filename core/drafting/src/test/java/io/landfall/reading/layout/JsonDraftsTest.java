package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonDraftsTest {
    private static List<String> rows(String json) throws IOException {
        String text = json.replace('\'', '"');
        return Reading.of(
                        Reading.draft(Reading.file("a.json", Reading.utf8(text)))
                                .contract(),
                        text)
                .rows();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"[{'next':null},ROWS]", "[ROWS,{'next':[1]}]", "{'reply':['ok',2,ROWS],'more':{}}", "[ROWS]"})
    void findsTheRowsBesideFactsInAnArray(String wrapper) throws IOException {
        assertThat(rows(wrapper.replace("ROWS", "[{'tree':'oak','age':70},{'tree':'elm','age':45}]")))
                .containsExactly("oak|70", "elm|45");
    }

    @Test
    void keepsStringsThatWouldBecomeTheSameNumber() throws IOException {
        assertThat(rows("[{'tag':'3.2','size':3.2,'price':'3.2'},{'tag':'3.20','size':3.20,'price':'3.20'}]"))
                .containsExactly("3.2|3.2|3.20", "3.20|3.2|3.20");
    }
}
