package io.landfall.bot.page.manual;

import io.javalin.http.ContentType;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebFeature;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Shows the contents of the manual, its pages and their pictures. */
public final class ManualPages implements WebFeature {
    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/manual", context -> show(context, ManualPage.CONTENTS));
        routes.get("/manual/<path>", context -> show(context, context.pathParam("path")));
    }

    private static void show(Context context, String path) {
        String language = Pages.texts(context).language();
        String wanted = Objects.requireNonNullElse(context.queryParam("in"), language);
        Optional<ManualPage> page = Manual.page(path, wanted);
        if (page.isPresent()) {
            String html = RenderPage.html(page.get(), language);
            boolean isTranslated = page.get().language().equals(wanted);
            Pages.show(context, "manual/page", Map.of("page", page.get(), "html", html, "isTranslated", isTranslated));
            return;
        }
        context.result(Manual.file(path).orElseThrow(NotFoundResponse::new)).contentType(typeOf(path));
    }

    private static ContentType typeOf(String path) {
        return switch (path.substring(path.lastIndexOf('.') + 1)) {
            case "png" -> ContentType.IMAGE_PNG;
            case "svg" -> ContentType.IMAGE_SVG;
            default -> ContentType.TEXT_PLAIN;
        };
    }
}
