package io.landfall.samples;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** Messages of a stock exchange with one to five trades each, which follow from a seed. */
public final class TradeMessages {
    private static final Instant OPENING = Instant.parse("2026-01-05T09:30:00Z");
    private static final List<String> SYMBOLS = List.of("AAPL", "BTCUSDT", "GAZP", "SBER", "YNDX");
    private static final int MOST_TRADES = 5;
    private static final int LONGEST_PAUSE_MILLIS = 40;

    private final Random random;
    private final double[] prices = {190, 94_000, 165, 275, 4_100};
    private long time = OPENING.toEpochMilli();

    /** Begins when the exchange opens. */
    public TradeMessages(long seed) {
        this.random = new Random(seed);
    }

    /** A trade, as exact decimals. */
    public record Trade(String symbol, BigDecimal price, long time, BigDecimal volume) {}

    public List<Trade> next() {
        List<Trade> trades = new ArrayList<>();
        int symbol = random.nextInt(SYMBOLS.size());
        for (int i = random.nextInt(MOST_TRADES); i >= 0; i--) {
            time += random.nextInt(LONGEST_PAUSE_MILLIS);
            prices[symbol] *= 1 + random.nextGaussian() / 5_000;
            trades.add(new Trade(
                    SYMBOLS.get(symbol),
                    BigDecimal.valueOf(prices[symbol]).setScale(2, RoundingMode.HALF_UP),
                    time,
                    BigDecimal.valueOf(1 + random.nextInt(100_000), 3)));
        }
        return trades;
    }

    public static String json(List<Trade> trades) {
        return trades.stream()
                .map(trade -> "{\"s\":\"%s\",\"p\":%s,\"t\":%d,\"v\":%s,\"c\":[\"1\"]}"
                        .formatted(trade.symbol(), trade.price(), trade.time(), trade.volume()))
                .collect(Collectors.joining(",", "{\"type\":\"trade\",\"data\":[", "]}"));
    }

    /**
     * Writes messages, one a line.
     *
     * @param arguments how many, and the seed
     */
    @SuppressWarnings("SystemOut") // its purpose
    public static void main(String[] arguments) {
        TradeMessages messages = new TradeMessages(Long.parseLong(arguments[1]));
        for (int i = Integer.parseInt(arguments[0]); i > 0; i--) {
            System.out.println(json(messages.next()));
        }
    }
}
