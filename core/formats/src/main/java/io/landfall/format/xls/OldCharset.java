package io.landfall.format.xls;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.format.sheet.BookFormat;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.TextCharset;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.poi.common.usermodel.fonts.FontCharset;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.CodepageRecord;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.FilePassRecord;
import org.apache.poi.hssf.record.FontRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.RecordInputStream;
import org.apache.poi.util.CodePageUtil;

/**
 * Finds the charset of a workbook of Excel 5 or 95. Accounting programs often name no code page, or 1252 whatever they write; then
 * texts and fonts decide.
 */
final class OldCharset {
    private static final String WESTERN = "windows-1252";
    private static final int MAX_SAMPLE = 1 << 18;
    private static final int CHARSET_OF_FONT = 12;

    private final StringBuilder texts = new StringBuilder();
    private final Set<String> ofFonts = new LinkedHashSet<>();
    private String declared = "";

    private OldCharset() {}

    /** Empty for a workbook of another version. */
    static Optional<Charset> of(InputStream workbook) throws IOException {
        RecordInputStream in = new RecordInputStream(workbook);
        if (in.getNextSid() != BOFRecord.sid) {
            return Optional.empty();
        }
        in.nextRecord();
        if (in.readUShort() != OldRecords.VERSION) {
            return Optional.empty();
        }
        in.readRemainder();
        OldCharset charset = new OldCharset();
        // The stream may be padded after the last sheet.
        for (int depth = 1; in.hasNextRecord() && (depth > 0 || in.getNextSid() == BOFRecord.sid); in.readRemainder()) {
            in.nextRecord();
            depth += in.getSid() == BOFRecord.sid ? 1 : in.getSid() == EOFRecord.sid ? -1 : 0;
            charset.take(in);
        }
        return Optional.of(Charset.forName(charset.decide()));
    }

    private void take(RecordInputStream in) throws IOException {
        if (in.getSid() == FilePassRecord.sid) {
            throw BookFormat.password();
        } else if (in.getSid() == CodepageRecord.sid) {
            int page = in.readUShort();
            String name = page == 0 ? "UTF-16" : CodePageUtil.codepageToEncoding(page, true);
            declared = Charset.isSupported(name) && !TextCharset.isUtf16(name)
                    ? Charset.forName(name).name()
                    : "";
        } else if (in.getSid() == FontRecord.sid && in.remaining() > CHARSET_OF_FONT) {
            Optional.ofNullable(FontCharset.valueOf(Byte.toUnsignedInt(in.readRemainder()[CHARSET_OF_FONT])))
                    .map(FontCharset::getCharset)
                    .map(Charset::name)
                    .filter(name -> !name.equals(WESTERN))
                    .ifPresent(ofFonts::add);
        } else if (in.getSid() != FormatRecord.sid && texts.length() < MAX_SAMPLE) {
            OldRecords.TextPlace.of(in.getSid())
                    .map(place -> place.text(in.readRemainder(), StandardCharsets.ISO_8859_1))
                    .filter(text -> text.chars().anyMatch(sign -> sign > 0x7F))
                    .ifPresent(text -> texts.append(text.replace('\0', ' ')).append('\n'));
        }
    }

    private String decide() throws IOException {
        if (!List.of("", WESTERN, "US-ASCII").contains(declared)) {
            return declared;
        }
        if (texts.isEmpty()) {
            return ofFonts.stream().findFirst().orElse(WESTERN);
        }
        InputStream sample = new ByteArrayInputStream(texts.toString().getBytes(StandardCharsets.ISO_8859_1));
        List<String> possible = TextCharset.candidates(CsvDialect.FIND_CHARSET, sample, List.of());
        // Against a declared code page, a font only confirms the likeliest reading.
        Optional<String> ofFont = possible.stream()
                .limit(declared.isEmpty() ? possible.size() : 1)
                .filter(ofFonts::contains)
                .findFirst();
        if (ofFont.isPresent()) {
            return ofFont.get();
        }
        if (declared.equals(WESTERN)) {
            return possible.size() == 1 && possible.get(0).startsWith("windows-") ? possible.get(0) : WESTERN;
        }
        if (ofFonts.size() != 1 && possible.size() != 1) {
            throw new UnreadableFileException(
                    "charset-unsure", Message.of("sheet.code-page").with("charsets", possible));
        }
        return (ofFonts.size() == 1 ? ofFonts : possible).iterator().next();
    }
}
