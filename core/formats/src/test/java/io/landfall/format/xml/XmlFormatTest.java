package io.landfall.format.xml;

import static io.landfall.format.OfficeFiles.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.format.FormatContract;
import io.landfall.format.ReadRecords;
import io.landfall.format.record.Format;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.FirstBytes;
import io.landfall.format.source.RandomAccessBytes;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XmlFormatTest {
    private static ReadRecords read(byte[] file) throws IOException {
        return ReadRecords.of(FormatContract.texts(FileFormat.XML, "a"), file);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
        <a> x &amp; y </a><b/> ~ "a":"x & y","b":""
        <field name='a'>1</field> ~ "a":"1"
        <a unit='kg'>1</a><b> <c>2</c> </b> ~ "a.unit":"kg","a":"1","b.c":"2"
        <a>1</a><a>2</a> ~ "a":["1","2"]
        <a>do <b>not</b> ship</a> ~ "a.b":"not","a":"do not ship"
        <a><![CDATA[<!DOCTYPE html>x]]></a> ~ "a":"<!DOCTYPE html>x"
        """)
    void readsTheElementThatRepeats(String content, String fields) throws IOException {
        assertThat(read(utf8("<d><head by='me' on='Monday'/>" + ("<r id='1'>" + content + "</r>").repeat(2) + "</d>"))
                        .raw())
                .hasSize(2)
                .containsOnly("{\"id\":\"1\"," + fields + "}");
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1251, windows-1251, false",
        "UTF-16, UTF-16LE, false",
        "utf-16, UTF-8, false",
        "windows-1251, UTF-8, true",
        "windows-1251, UTF-16BE, true"
    })
    void takesTheCharsetFromTheMarkOrTheDeclaration(String declared, Charset charset, boolean marked)
            throws IOException {
        ReadRecords read = read(((marked ? "\uFEFF" : "") + "\n<?xml version='1.0' encoding='" + declared
                        + "'?><!DOCTYPE r\nSYSTEM 'r.dtd'>\n<r a='Чай' b=''/>")
                .getBytes(charset));
        assertThat(read.rows()).containsExactly(Map.of("a", "Чай"));
        assertThat(read.lines()).containsExactly(4L);
    }

    @Test
    void readsWideRowsUnderTheLimitOfNewerJava() throws IOException {
        String others = IntStream.range(0, 300).mapToObj(i -> " c" + i + "='1'").collect(Collectors.joining());
        System.setProperty("jdk.xml.elementAttributeLimit", "200");
        try {
            assertThat(read(utf8("<d>" + ("<r" + others + " a='last'/>").repeat(2) + "</d>"))
                            .rows())
                    .containsExactly(Map.of("a", "last"), Map.of("a", "last"));
        } finally {
            System.clearProperty("jdk.xml.elementAttributeLimit");
        }
    }

    @Test
    void refusesADocumentWithoutTheDeclaredRows() {
        DatasetContract contract = FormatContract.of(FileFormat.XML)
                .place("e.r")
                .column("a", new ColumnType.Text())
                .build();
        assertThatThrownBy(() -> ReadRecords.of(contract, utf8("<d><r a='1'/></d>")))
                .hasMessageContaining("no elements 'e.r'");
    }

    @ParameterizedTest
    @CsvSource({"<d><r/>, true", "<d><r/></d>, false", "<d a='1'/>, false", "<!-- <a> <b> --><d></d>, false"})
    void waitsForTheEndTag(String content, boolean waits) throws IOException {
        byte[] file = utf8("<?xml version='1.0'?>" + content);
        Format.Upload upload = new Format.Upload(
                new RandomAccessBytes(new BytesOriginal(file).open()), new FirstBytes(file), "UTF-8", Optional.empty());
        assertThat(new XmlFormat().missingEnd(upload).isPresent()).isEqualTo(waits);
    }
}
