package io.landfall.bot.notice.service;

import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData.ServiceState;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The state of a service in words. */
public final class ServiceText {
    /** Begins the names of deliveries whose files are missing, such as {@code files:weather:2026-12-31}. */
    public static final String FILES = "files:";

    /** Begins the names of processes that the supervisor can't keep running. */
    public static final String PROCESS = "process:";

    /** Begins the names of the alarms for kept copies; a swarm adds the host. */
    private static final String KEPT = "kept";

    private static final Set<String> SPACES = Set.of("space", "disk");

    private ServiceText() {}

    /** What people call a service. */
    public static String title(String name, Texts texts) {
        return title(name, dataset -> dataset, texts);
    }

    private static String title(String name, UnaryOperator<String> datasetTitles, Texts texts) {
        if (name.startsWith(FILES)) {
            String[] parts = name.split(":", -1);
            return texts.get("service.files", datasetTitles.apply(parts[1]), parts[parts.length - 1]);
        }
        if (name.startsWith(PROCESS)) {
            return texts.get("service.process", name.substring(PROCESS.length()));
        }
        if (name.startsWith(KEPT)) {
            return texts.get("service.kept");
        }
        String title = texts.name("service", name);
        return title.equals(name) ? texts.get("service.other") : title;
    }

    /** A mark and a word. */
    public static String standing(String name, ServiceState state, Texts texts) {
        if (name.equals("sources")) {
            return texts.get(state == ServiceState.RUNNING ? "alarm.sources.RUNNING" : "alarm.sources.FAILING");
        }
        if (name.startsWith(KEPT)) {
            return texts.get(state == ServiceState.RUNNING ? "alarm.kept.RUNNING" : "alarm.kept.FAILING");
        }
        if (name.equals("certificate")) {
            return texts.get("alarm.certificate." + state.name());
        }
        String kind = name.startsWith(FILES) ? "files." : SPACES.contains(name) ? "space." : "";
        return texts.get("alarm." + kind + state.name());
    }

    /** Who, and how it is. */
    static String headline(Services.Service service, UnaryOperator<String> datasetTitles, Texts texts) {
        return title(service.name(), datasetTitles, texts) + " " + standing(service.name(), service.state(), texts);
    }

    static String change(Services.Service service, UnaryOperator<String> datasetTitles, Texts texts) {
        HtmlText text = new HtmlText(texts).boldTitle(headline(service, datasetTitles, texts));
        return service.state() == ServiceState.RUNNING && !service.name().startsWith(FILES)
                ? text.markup()
                : text.line().sentences(service.detail()).markup();
    }
}
