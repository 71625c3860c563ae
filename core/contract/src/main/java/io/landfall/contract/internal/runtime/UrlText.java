package io.landfall.contract.internal.runtime;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Text inside a URL. */
public final class UrlText {
    private UrlText() {}

    /** Fits both a path and a query: a space becomes {@code %20}, since {@code +} means a space only in forms. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
