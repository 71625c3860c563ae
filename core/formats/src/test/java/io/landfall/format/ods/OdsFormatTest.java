package io.landfall.format.ods;

import static io.landfall.format.OfficeFiles.cells;
import static io.landfall.format.OfficeFiles.ods;
import static io.landfall.format.OfficeFiles.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.generator.PackedBytes;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OdsFormatTest {
    private static final String STYLES = """
        <number-style name='n'><number min-integer-digits='6'><embedded-text position='2'>-</embedded-text></number></number-style>
        <style name='code' data-style-name='n'/><style name='bold' parent-style-name='code'/>
        <style name='off'><table-properties display='false'/></style>""";

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
        value-type='currency' value='0.30000000000000004' ~ <p>0,3 €</p> ~ NUMBER 0.3
        value-type='percentage' value='0.12' ~ '' ~ PERCENT 0.12
        value-type='float' value='123' style-name='bold' ~ '' ~ CODE 0001-23
        value-type='date' date-value='2026-03-01T00:00:00' ~ '' ~ DATE 2026-03-01
        value-type='date' date-value='2026-03-01T10:00:00.5' ~ '' ~ TIMESTAMP 2026-03-01T10:00:00.5
        value-type='time' time-value='PT10H29M59.9999999S' ~ '' ~ TIME 10:30:00
        value-type='time' time-value='PT36H15M' ~ '' ~ DURATION 36:15:00
        value-type='time' time-value='noon' ~ '' ~ noon
        value-type='boolean' boolean-value='true' ~ <p>WAHR</p> ~ BOOLEAN true
        value-type='string' calcext:value-type='error' ~ <p>#N/A</p> ~ ERROR #N/A
        formula='of:=[.B1]' ~ '' ~ FORMULA =?
        formula='of:=[.B1]' ~ <p/> ~ ''
        value-type='string' ~ <annotation><p>no</p></annotation><p>a<s c='2'/><span>я</span></p><h>c</h> ~ a  я¶c
        """)
    void readsACell(String attributes, String content, String value) throws IOException {
        assertThat(cells(ods(
                        STYLES,
                        "<table><table-row><table-cell " + attributes + ">" + content
                                + "</table-cell><table-cell><p>end</p></table-cell></table-row></table>")))
                .containsExactly("1: " + value.replace('¶', '\n') + "|end");
    }

    @Test
    void expandsRepeatsAndMergesButNoEmptyRows() throws IOException {
        assertThat(cells(ods(STYLES, """
                <table name='a'><table-row number-rows-repeated='4'/>
                <table-row><table-cell number-rows-spanned='3'><p>x</p></table-cell></table-row>
                <table-row number-rows-repeated='2' visibility='filter'><covered-table-cell><p>old</p></covered-table-cell>
                <table-cell number-columns-repeated='2'><p>y</p></table-cell></table-row>
                <table-row number-rows-repeated='16000000'><table-cell number-columns-repeated='16384'/></table-row></table>
                <table name='b' style-name='off'/>""")))
                .containsExactly("a", "5: x", "6 hidden: x|y|y", "7 hidden: x|y|y", "b hidden");
    }

    @Test
    void refusesAPassword() {
        byte[] file = PackedBytes.zip(
                Map.of("META-INF/manifest.xml", utf8("<m><encryption-data/></m>"), "content.xml", new byte[9]));
        assertThatThrownBy(() -> cells(file)).hasMessageContaining("password");
    }
}
