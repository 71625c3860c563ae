package io.landfall.contract.message;

import io.landfall.contract.internal.runtime.Resources;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The sentences of all codes. The resource {@code en-ru/<area>.properties} has the keys {@code <area>.<name>.<language>}. */
final class Catalog {
    /** Codes are also read from events, so a code is checked before it names a resource. */
    private static final Pattern CODE = Pattern.compile("([a-z][a-z0-9-]*)\\.[a-z0-9.-]+");

    private static final Map<String, Properties> AREAS = new ConcurrentHashMap<>();
    private static final Map<String, Map<Language, Template>> TEMPLATES = new ConcurrentHashMap<>();

    private Catalog() {}

    /** Empty if the code is unknown. */
    static Optional<Template> template(String code, Language language) {
        return Optional.ofNullable(TEMPLATES.computeIfAbsent(code, Catalog::templates))
                .map(templates -> templates.get(language));
    }

    private static @Nullable Map<Language, Template> templates(String code) {
        Matcher parts = CODE.matcher(code);
        Properties area = parts.matches() ? AREAS.computeIfAbsent(parts.group(1), Catalog::area) : null;
        if (area == null) {
            return null;
        }
        Map<Language, Template> templates = new EnumMap<>(Language.class);
        for (Language language : Language.values()) {
            String text =
                    area.getProperty(code + "." + language.suffix(), area.getProperty(code + "." + language.tag()));
            if (text != null) {
                templates.put(language, new Template(text, language));
            }
        }
        return templates.isEmpty() ? null : templates;
    }

    private static @Nullable Properties area(String name) {
        return Resources.find(Catalog.class, "en-ru/" + name + ".properties")
                .map(Resources::properties)
                .orElse(null);
    }
}
