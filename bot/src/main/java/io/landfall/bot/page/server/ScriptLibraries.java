package io.landfall.bot.page.server;

import io.javalin.http.ContentType;
import io.javalin.http.Handler;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.contract.internal.runtime.Resources;
import java.util.Properties;

/** Serves the libraries of charts and grids from their WebJars. */
final class ScriptLibraries {
    private ScriptLibraries() {}

    static void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/assets/uplot/script.js", file("uplot", "uPlot.esm.js"));
        routes.get("/assets/uplot/style.css", file("uplot", "uPlot.min.css"));
        routes.get("/assets/tabulator/script.js", file("tabulator-tables", "js/tabulator_esm.min.js"));
        routes.get("/assets/tabulator/style.css", file("tabulator-tables", "css/tabulator.min.css"));
    }

    private static Handler file(String library, String name) {
        return context -> {
            Properties pom = Resources.properties(Resources.bytes(
                    ScriptLibraries.class, "/META-INF/maven/org.webjars.npm/" + library + "/pom.properties"));
            String folder = "/META-INF/resources/webjars/" + library + "/" + pom.getProperty("version");
            context.contentType(name.endsWith(".css") ? ContentType.TEXT_CSS : ContentType.TEXT_JS)
                    .header("Cache-Control", "max-age=3600")
                    .result(Resources.bytes(ScriptLibraries.class, folder + "/dist/" + name));
        };
    }
}
