package io.landfall.bot.picture;

import io.javalin.http.ContentType;
import io.javalin.http.Context;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** Serves uPlot from its WebJar. */
final class ChartLibrary {
    private static final String POM = "/META-INF/maven/org.webjars.npm/uplot/pom.properties";

    private ChartLibrary() {}

    static void send(Context context, String name, ContentType type) throws IOException {
        Properties pom = new Properties();
        pom.load(new ByteArrayInputStream(resource(POM)));
        context.contentType(type)
                .header("Cache-Control", "max-age=3600")
                .result(resource("/META-INF/resources/webjars/uplot/" + pom.getProperty("version") + "/dist/" + name));
    }

    private static byte[] resource(String path) throws IOException {
        try (InputStream content = ChartLibrary.class.getResourceAsStream(path)) {
            if (content == null) {
                throw new FileNotFoundException(path + " is not on the class path");
            }
            return content.readAllBytes();
        }
    }
}
