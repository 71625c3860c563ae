package io.landfall.bot.text;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.util.List;

/**
 * Builds a message in Telegram's HTML. Every method escapes what it is given, so markup comes from the method names
 * only. Foreign names go into {@link #name}: inside {@code <code>} Telegram makes no links, mentions or commands of
 * them.
 */
public final class HtmlText {
    private static final int MOST_CHOICES = 20;
    private static final int MOST_OF_A_NAME = 64;
    private static final int MOST_OF_A_NOTE = 200;
    private static final int MOST_OF_A_SENTENCE = 700;
    private static final int MAX_LINES_LENGTH = 1_000;

    /** The slash of what Telegram takes for a command. */
    private static final String COMMAND = "(?<![\\w/<>])/(?=\\w{1,64}(?![\\w/]))";

    private final Texts texts;
    private final StringBuilder markup = new StringBuilder();

    public HtmlText(Texts texts) {
        this.texts = texts;
    }

    /** One of our texts. Its tags are markup, and what is filled in is not: it may be external. */
    public HtmlText say(String key, Object... values) {
        String pattern = texts.get(key);
        Object[] shown = values.clone();
        for (int i = 0; i < values.length; i++) {
            if (values[i] instanceof String external) {
                int place = pattern.indexOf("{" + i + "}");
                boolean isName = pattern.lastIndexOf("<code>", place) > pattern.lastIndexOf("</code>", place);
                shown[i] = escape(
                        isName ? UntrustedText.line(external, MOST_OF_A_NAME) : harmless(external, MOST_OF_A_NOTE));
            }
        }
        markup.append(texts.get(key, shown));
        return this;
    }

    public HtmlText choices(List<String> names) {
        say("there-are");
        for (int i = 0; i < Math.min(names.size(), MOST_CHOICES); i++) {
            text(i == 0 ? " " : ", ").code(names.get(i));
        }
        return names.size() > MOST_CHOICES ? text(" ").say("and-others") : this;
    }

    /** Plain text of our own. */
    public HtmlText text(String text) {
        markup.append(escape(text));
        return this;
    }

    /** Bold text of our own. */
    public HtmlText bold(String text) {
        return tagged("b", text);
    }

    /** Bold text that quotes external input. */
    public HtmlText boldTitle(String foreign) {
        return tagged("b", harmless(foreign, MOST_OF_A_NOTE));
    }

    /** Text of our own to be copied: a command, an id, a path. */
    public HtmlText code(String text) {
        return tagged("code", text);
    }

    /** An external name: a file, a column, a person. */
    public HtmlText name(String foreign) {
        return tagged("code", UntrustedText.line(foreign, MOST_OF_A_NAME));
    }

    /** A short title from external input. */
    public HtmlText title(String foreign) {
        return prose(foreign, MOST_OF_A_NAME);
    }

    /** What a person calls themselves, as a link to their profile in Telegram. */
    public HtmlText person(long id, String foreign) {
        markup.append("<a href=\"tg://user?id=").append(id).append("\">");
        title(foreign);
        markup.append("</a>");
        return this;
    }

    /** What a figure is called, which may join the external names of a line and a column. */
    public HtmlText label(String foreign) {
        return prose(foreign, MOST_OF_A_NOTE);
    }

    /** The title of a dataset, in italics. */
    public HtmlText dataset(String foreign) {
        markup.append("<i>");
        prose(foreign, MOST_OF_A_NAME);
        markup.append("</i>");
        return this;
    }

    /** A short sentence of another part of Landfall, one of several, that may quote external input. */
    public HtmlText note(Message message) {
        return prose(texts.said(message), MOST_OF_A_NOTE);
    }

    /** A sentence of another part of Landfall that may quote external input. */
    public HtmlText sentence(String foreign) {
        return prose(foreign, MOST_OF_A_SENTENCE);
    }

    /** A message in the reader's language, on one line. */
    public HtmlText sentence(Message message) {
        return sentence(texts.said(message));
    }

    /** The first lines of a message that has several. Line breaks in its values don't count. */
    public HtmlText sentences(Message message) {
        List<String> lines =
                texts.said(message.onOneLine(MOST_OF_A_SENTENCE)).lines().toList();
        int end = markup.length() + MAX_LINES_LENGTH;
        for (int i = 0; i < lines.size(); i++) {
            if (i > 0) {
                line();
            }
            if (markup.length() > end) {
                return say("more", lines.size() - i);
            }
            sentence(lines.get(i));
        }
        return this;
    }

    /** Lines of external text whose spaces count, such as the rows of a table. */
    public HtmlText aligned(List<String> lines) {
        return tagged("pre", String.join("\n", lines));
    }

    public HtmlText line() {
        markup.append('\n');
        return this;
    }

    public String markup() {
        return markup.toString().strip();
    }

    /**
     * Outside of {@code <code>} Telegram turns {@code /rollback} into a link, and who taps it sends the command: an
     * invisible joiner behind the slash prevents that.
     */
    private static String harmless(String foreign, int most) {
        return UntrustedText.line(foreign, most).replaceAll(COMMAND, "/\u2060");
    }

    private HtmlText prose(String foreign, int most) {
        return text(harmless(foreign, most));
    }

    private HtmlText tagged(String tag, String text) {
        markup.append('<').append(tag).append('>').append(escape(text));
        markup.append("</").append(tag).append('>');
        return this;
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
