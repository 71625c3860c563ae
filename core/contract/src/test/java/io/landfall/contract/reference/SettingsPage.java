package io.landfall.contract.reference;

import io.landfall.contract.settings.Setting;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists each {@link Setting}. */
final class SettingsPage {
    private SettingsPage() {}

    static Markdown generate() {
        Markdown page = new Markdown();
        Stream.of(Setting.values())
                .collect(Collectors.groupingBy(SettingsPage::section, TreeMap::new, Collectors.toList()))
                .forEach((section, settings) -> {
                    page.block("## " + section).table("setting", "meaning");
                    settings.forEach(setting -> page.row(Markdown.code(setting.variable()), meaning(setting)));
                });
        return page;
    }

    private static String section(Setting setting) {
        if (setting.kind() == Setting.Kind.PORT) {
            return "Ports";
        }
        return setting.description().startsWith("Local run:") ? "Only on one machine" : "General";
    }

    private static String meaning(Setting setting) {
        return setting.description().replaceAll("docs/reference/(\\S+\\.md)", "see [the details]($1)")
                + (setting.kind() == Setting.Kind.SECRET ? " A secret." : "")
                + (setting.defaultValue().isEmpty() ? "" : " Default: " + Markdown.code(setting.defaultValue()) + ".");
    }
}
