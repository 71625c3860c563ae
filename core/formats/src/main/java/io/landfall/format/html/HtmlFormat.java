package io.landfall.format.html;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.format.container.Container;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.BookFormat;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.SourceChannel;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.TextCharset;
import io.landfall.format.xml.Markup;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;

/** The tables of a web page, one below the other on one sheet, as a spreadsheet opens them. Parsed by jsoup, which loads nothing. */
public final class HtmlFormat implements BookFormat {

    private static final int MAX_MEGABYTES = 256;
    private static final Pattern START = Pattern.compile(
            "(?s)(?:<\\?xml[^>]*>|<!--.*?-->|\\s)*+<(!doctype\\s+html|html[\\s>]|meta\\s+(http|char|name|content)"
                    + "|(head|body|style|link|script)[\\s>].*([{]|<(meta|link|table|div)[\\s>])"
                    + "|(head|body|table|div|span|p|h\\d|title|center|font|br?)[\\s/>].*<(tr|td|th|colgroup|col\\s+(width|style|span))[\\s>=])");
    private static final Pattern CHARSET =
            Pattern.compile("(?i)<(?:meta|\\?xml)[^<>]*(?:charset|encoding)\\s*=\\s*[\"']?(\\p{Alnum}[\\w-]*)");
    private static final int HEAD = 4_096;

    @Override
    public FileFormat id() {
        return FileFormat.HTML;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return START.matcher(Markup.of(head)).lookingAt();
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) {
        return Optional.empty();
    }

    @Override
    public boolean hasEnd(Optional<Trailer> trailer) {
        return false;
    }

    @Override
    public void decode(Original data, ContentLimits limits, BookBuilder book) throws IOException {
        if (data.length() > (long) MAX_MEGABYTES << 20) {
            throw BookBuilder.tooLarge(Message.of("sheet.limit.megabytes").with("max", MAX_MEGABYTES));
        }
        book.sheet("", false);
        HtmlRows rows = new HtmlRows(book);
        PageSize size = new PageSize();
        Charset charset = Charset.forName(charset(data));
        try (PageText text = new PageText(new InputStreamReader(SourceChannel.stream(data), charset.newDecoder()));
                StreamParser page = new StreamParser(Parser.htmlParser()).parse(text, "")) {
            for (Iterator<Element> complete = page.iterator(); complete.hasNext(); ) {
                Element element = complete.next();
                size.check(element, page.document(), text.characters());
                if (element.nameIs("tr") && rows.take(element)) {
                    text.released();
                }
            }
            text.checkEnd();
            rows.endSpans();
        }
        if (book.line() == 0) {
            throw new UnreadableFileException("no-table", Message.of("sheet.page-without-table"));
        }
    }

    private static String charset(Original data) throws IOException {
        try (InputStream in = new BufferedInputStream(SourceChannel.stream(data), HEAD)) {
            in.mark(HEAD);
            Matcher declared = CHARSET.matcher(new String(in.readNBytes(HEAD), StandardCharsets.ISO_8859_1));
            in.reset();
            if (declared.find() && Charset.isSupported(declared.group(1))) {
                // Browsers read Latin-1 as windows-1252, and pages rely on that.
                boolean isLatin = Charset.forName(declared.group(1)).equals(StandardCharsets.ISO_8859_1);
                List<String> possible =
                        TextCharset.candidates(isLatin ? "windows-1252" : declared.group(1), in, List.of());
                if (possible.size() == 1) {
                    return possible.get(0);
                }
            }
        }
        try (InputStream in = SourceChannel.stream(data)) {
            return TextCharset.find(CsvDialect.FIND_CHARSET, in, List.of());
        }
    }
}
