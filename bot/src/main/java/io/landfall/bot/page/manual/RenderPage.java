package io.landfall.bot.page.manual;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/** Turns a page of the manual into HTML. Links and pictures lead into the manual; all others become their text. */
final class RenderPage extends AbstractVisitor {
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .escapeHtml(true)
            .attributeProviderFactory(context -> RenderPage::addAttributes)
            .build();
    private static final TextContentRenderer PLAIN =
            TextContentRenderer.builder().build();

    private static final Pattern RELATIVE = Pattern.compile("([\\w.-][\\w./-]*)(#.*)?");
    private static final Pattern PAGE = Pattern.compile("([^.]+)(?:\\.([a-z]{2}))?\\.md");

    private final ManualPage page;
    private final String readersLanguage;

    private RenderPage(ManualPage page, String readersLanguage) {
        this.page = page;
        this.readersLanguage = readersLanguage;
    }

    static String html(ManualPage page, String readersLanguage) {
        Node document = PARSER.parse(page.markdown());
        document.accept(new RenderPage(page, readersLanguage));
        return RENDERER.render(document);
    }

    @Override
    public void visit(Link link) {
        visitChildren(link);
        if (!link.getDestination().startsWith("#")) {
            address(link.getDestination()).ifPresentOrElse(link::setDestination, () -> keepOnlyText(link));
        }
    }

    @Override
    public void visit(Image image) {
        address(image.getDestination()).ifPresentOrElse(image::setDestination, () -> keepOnlyText(image));
    }

    @Override
    public void visit(HtmlBlock block) {
        if (block.getLiteral().startsWith("<!--")) {
            block.unlink();
        }
    }

    private Optional<String> address(String destination) {
        Matcher relative = RELATIVE.matcher(destination);
        if (!relative.matches()) {
            return Optional.empty();
        }
        String path = URI.create(page.name()).resolve(relative.group(1)).getPath();
        if (path.equals("../" + Manual.SETTINGS_FILE)) {
            return Optional.of(ManualPage.ROOT + Manual.SETTINGS);
        }
        if (Manual.file(path).isEmpty()) {
            return Optional.empty();
        }
        Matcher file = PAGE.matcher(path);
        if (!file.matches()) {
            return Optional.of(ManualPage.ROOT + path);
        }
        String language = Objects.requireNonNullElse(file.group(2), Manual.ENGLISH);
        String heading = Objects.requireNonNullElse(relative.group(2), "");
        // A heading exists only in the language of its file, and a page links to itself only to offer another language.
        boolean namesLanguage =
                !heading.isEmpty() || file.group(1).equals(page.name()) || !language.equals(Manual.ENGLISH);
        return Manual.page(file.group(1), readersLanguage)
                .map(target -> ManualPage.ROOT
                        + target.name()
                        + (namesLanguage && !target.language().equals(language) ? "?in=" + language : "")
                        + heading);
    }

    private static void keepOnlyText(Node node) {
        while (node.getFirstChild() != null) {
            node.insertBefore(node.getFirstChild());
        }
        node.unlink();
    }

    private static void addAttributes(Node node, String tag, Map<String, String> attributes) {
        if (node instanceof Heading) { // the anchor that build/links checks
            String words = PLAIN.render(node).toLowerCase(Locale.ROOT).replaceAll("(?U)[^\\w -]", "");
            attributes.put("id", words.replace(' ', '-'));
        } else if (tag.equals("table")) { // a wide one must scroll by keys, too
            attributes.put("tabindex", "0");
        }
    }
}
