package io.landfall.bot.page.server;

import io.javalin.router.JavalinDefaultRoutingApi;

/** Pages and actions of one feature. */
@FunctionalInterface
public interface WebFeature {
    void addTo(JavalinDefaultRoutingApi routes);
}
