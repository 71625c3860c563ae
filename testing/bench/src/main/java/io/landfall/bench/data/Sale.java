package io.landfall.bench.data;

import java.time.LocalDate;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One order, with its price in cents. The names are Cyrillic: every client has quotes, and all goods have a comma. */
record Sale(long number, LocalDate day, String client, String goods, int pieces, long price) {

    private static final List<String> CLIENTS =
            IntStream.range(0, 4_000).mapToObj(n -> "ЗАО \"Партнёр " + n + "\"").toList();
    private static final List<String> GOODS = Stream.of("Рис", "Соль", "Мука", "Сок", "Джем", "Орех")
            .flatMap(
                    kind -> Stream.of("\"Юг\"", "отборный", "весовой", "сорт 2").map(sort -> kind + " " + sort))
            .flatMap(name -> Stream.of(200, 450, 900).map(grams -> name + ", " + grams + " г"))
            .toList();

    /** The same seed and number give the same sale, in whichever file. */
    static Sale of(long seed, long number, LocalDate day) {
        SplittableRandom random = new SplittableRandom((seed << 40) + number);
        return new Sale(
                number,
                day,
                CLIENTS.get(random.nextInt(CLIENTS.size())),
                GOODS.get(random.nextInt(GOODS.size())),
                random.nextInt(1, 41),
                random.nextInt(500, 90_001));
    }

    long amount() {
        return pieces * price;
    }
}
