package io.landfall.samples;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Answers like randomuser.me, with made-up people who follow from {@code seed} and {@code page} alone. */
public final class RandomUsers {
    private static final int MOST_RESULTS = 5_000;
    private static final Map<String, List<String>> CITIES = Map.of(
            "DE", List.of("Germany", "Kassel", "Rostock", "Trier"),
            "FR", List.of("France", "Lille", "Nantes", "Pau"),
            "IN", List.of("India", "Pune", "Kochi", "Surat"),
            "NL", List.of("Netherlands", "Breda", "Delft", "Emmen"),
            "RS", List.of("Serbia", "Niš", "Čačak", "Subotica"));
    private static final List<String> NATIONALITIES =
            CITIES.keySet().stream().sorted().toList();
    private static final List<String> WOMEN = List.of("Ana", "Chloé", "Emma", "Jana", "Mila", "Priya", "Sanne");
    private static final List<String> MEN = List.of("Arjun", "Émile", "Finn", "Jonas", "Luka", "Noah", "Thijs");
    private static final List<String> FAMILIES =
            List.of("Becker", "de Wit", "Dubois", "Gupta", "Jović", "Lefèvre", "Menon", "Petrović", "Visser", "Wolf");

    private RandomUsers() {}

    /** Answers a request with the options {@code results}, {@code page}, {@code seed} and {@code nat}. */
    static void answer(HttpExchange exchange) throws IOException {
        Map<String, String> options =
                WeatherApi.parameters(exchange.getRequestURI().getRawQuery());
        exchange.getResponseHeaders().set("Content-Type", "application/json; charset=utf-8");
        try {
            int results = Integer.parseInt(options.getOrDefault("results", "1"));
            int page = Integer.parseInt(options.getOrDefault("page", "1"));
            WeatherApi.send(
                    exchange,
                    200,
                    users(
                            options.getOrDefault("seed", "landfall"),
                            page,
                            results < 1 || results > MOST_RESULTS ? 1 : results,
                            options.getOrDefault("nat", "")),
                    0);
        } catch (NumberFormatException e) {
            WeatherApi.send(exchange, 400, "{\"error\":\"results and page must be numbers\"}", 0);
        }
    }

    /**
     * An answer.
     *
     * @param nationalities only these, with commas between them; all if it is empty
     */
    public static String users(String seed, int page, int results, String nationalities) {
        Random random = new Random(seed.hashCode() * 31L + page);
        List<String> chosen = NATIONALITIES.stream()
                .filter(nat -> nationalities.toUpperCase(Locale.ROOT).contains(nat))
                .toList();
        List<String> from = chosen.isEmpty() ? NATIONALITIES : chosen;
        String users = IntStream.range(0, results)
                .mapToObj(i -> user(random, from.get(random.nextInt(from.size()))))
                .collect(Collectors.joining(","));
        return "{\"results\":[%s],\"info\":{\"seed\":\"%s\",\"results\":%d,\"page\":%d,\"version\":\"1.4\"}}"
                .formatted(users, seed.replaceAll("[^A-Za-z0-9-]", ""), results, page);
    }

    private static String user(Random random, String nat) {
        boolean isWoman = random.nextBoolean();
        List<String> places = CITIES.getOrDefault(nat, List.of());
        String first = one(random, isWoman ? WOMEN : MEN);
        String last = one(random, FAMILIES);
        UUID id = new UUID(random.nextLong(), random.nextLong());
        return ("{\"gender\":\"%s\",\"name\":{\"title\":\"%s\",\"first\":\"%s\",\"last\":\"%s\"},"
                        + "\"location\":{\"city\":\"%s\",\"country\":\"%s\"},\"email\":\"user%d@example.com\","
                        + "\"login\":{\"uuid\":\"%s\"},\"dob\":{\"age\":%d},\"phone\":\"0%d-%d\",\"nat\":\"%s\"}")
                .formatted(
                        isWoman ? "female" : "male",
                        isWoman ? "Ms" : "Mr",
                        first,
                        last,
                        one(random, places.subList(1, places.size())),
                        places.get(0),
                        random.nextInt(1_000_000),
                        id,
                        18 + random.nextInt(60),
                        100 + random.nextInt(900),
                        1_000_000 + random.nextInt(9_000_000),
                        nat);
    }

    private static String one(Random random, List<String> of) {
        return of.get(random.nextInt(of.size()));
    }
}
