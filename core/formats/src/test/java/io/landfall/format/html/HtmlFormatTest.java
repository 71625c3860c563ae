package io.landfall.format.html;

import static io.landfall.format.OfficeFiles.cells;
import static io.landfall.format.OfficeFiles.refusal;
import static io.landfall.format.OfficeFiles.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HtmlFormatTest {
    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
        <tr><th>a<br>b<td>&lt;&nbsp;<b>c</b><script>no</script> ~ 1: a b|< c
        <tr><td x:num=1.256>1.26<td x:err>#N/A<tr style='DISPLAY: none'><td>007 ~ 1: NUMBER 1.256|ERROR #N/A, 2 hidden: 007
        <tr><td rowspan=2 colspan=2>a<td>b<tr><td>c<tr><td>d ~ 1: a||b, 2: a||c, 3: d
        <tr><td rowspan=0>a<td>b<tr><td>c ~ 1: a|b, 2: a|c
        <tr><td rowspan=9>a<td>b</table><table><tr><td><td>c ~ 1: a|b, 3: |c
        <thead><tr><th rowspan=2>a<th>b<tbody><tr><td>c<td>d ~ 1: a|b, 2: c|d
        <tr><td rowspan=2>a<td><table><tr><td>b</table><tr><td>c ~ 1: a|b, 2: a|c
        <tr><td><table><tr><td>a<tr><td>b<tr><td>c</table> ~ 1: a, 2: b, 3: c
        <tr><td><table><tr><td>a</td></tr> <tr><td>b</td></tr> </table> ~ 1: a, 2: b
        <form><tr><td><font>a<td>b</tr></form>text<tr><td><b><p>c</b>d<td>e ~ 1: a|b, 2: cd|e
        """)
    void placesCellsAsABrowserDoes(String rows, String expected) throws IOException {
        assertThat(String.join(", ", cells(utf8("<html><table>" + rows + "</table>"))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1251, windows-1251, Чай",
        "windows-1251, UTF-8, Чай",
        "utf-8, UTF-16, Чай",
        "iso-8859-1, windows-1252, 5 €",
        "none, KOI8-R, Отчет о продажах товаров за первое полугодие"
    })
    void findsTheCharset(String declared, Charset charset, String text) throws IOException {
        assertThat(cells(("<meta charset=" + declared + "><table><tr><td>" + text + "</table>").getBytes(charset)))
                .containsExactly("1: " + text);
    }

    @Test
    void refusesAPageThatIsCutOrHasNoTable() throws IOException {
        assertThat(refusal(utf8("<table><tr><th>a<tr><th>b"))).isEqualTo("truncated");
        assertThat(refusal(utf8("<table><tr><td><table><tr><td>a</table></td></tr>")))
                .isEqualTo("truncated");
        assertThat(refusal(utf8("<html><p>Please log in"))).isEqualTo("no-table");
    }
}
