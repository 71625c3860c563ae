package io.landfall.contract.source;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;

/**
 * One request to an API.
 *
 * @param name of the input that its answer becomes; the same request always has the same name
 * @param day first day that it is about
 * @param complete whether the answer stays the same from now on
 * @param address with variables for secrets, which only the request itself contains
 * @param headers with variables for secrets
 * @param paging how its answer leads to further pages
 */
public record ApiRequest(
        String name,
        LocalDate day,
        boolean complete,
        String address,
        Map<String, String> headers,
        Optional<Paging> paging) {
    public ApiRequest {
        headers = Map.copyOf(headers);
    }

    /** A request for a single page. */
    public ApiRequest(String name, LocalDate day, boolean complete, String address, Map<String, String> headers) {
        this(name, day, complete, address, headers, Optional.empty());
    }

    public ApiRequest to(String other) {
        return new ApiRequest(name, day, complete, other, headers, paging);
    }
}
