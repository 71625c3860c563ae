package io.landfall.bench.data;

import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.format.DateTimeFormatter;

/** How a program writes sales as text. */
enum SalesDialect {
    /** UTF-8 with commas, ISO dates and quoted texts. */
    CSV("Order,Sold,Client,Goods,Pieces,Price,Amount\n") {
        @Override
        void append(Sale sale, StringBuilder line) {
            line.append(order(sale)).append(',').append(sale.day()).append(',');
            line.append(quoted(sale.client(), "\"\"")).append(',');
            line.append(quoted(sale.goods(), "\"\"")).append(',');
            line.append(sale.pieces()).append(',');
            line.append(BigDecimal.valueOf(sale.price(), 2)).append(',');
            line.append(BigDecimal.valueOf(sale.amount(), 2)).append('\n');
        }
    },
    /** Windows-1251 with a title, semicolons, dotted dates, grouped digits, decimal commas, a total and a signature. */
    ACCOUNTING("Реализация товаров за год\r\n\r\nНомер;Дата;Покупатель;Товар;Количество;Цена;Сумма\r\n") {
        @Override
        void append(Sale sale, StringBuilder line) {
            line.append(order(sale)).append(';');
            DOTTED.formatTo(sale.day(), line);
            line.append(';').append(quoted(sale.client(), "\"\"")).append(';');
            line.append(quoted(sale.goods(), "\"\"")).append(';');
            line.append(sale.pieces()).append(';');
            line.append(grouped(sale.price())).append(';');
            line.append(grouped(sale.amount())).append("\r\n");
        }

        @Override
        String foot(long cents) {
            return "Итого;;;;;;" + grouped(cents) + "\r\n\r\nБухгалтер: __________\r\n";
        }
    },
    /** One object a line. Its numbers have no trailing zeros. */
    JSON_LINES("") {
        @Override
        void append(Sale sale, StringBuilder line) {
            line.append("{\"Order\": \"").append(order(sale));
            line.append("\", \"Sold\": \"").append(sale.day());
            line.append("\", \"Client\": ").append(quoted(sale.client(), "\\\""));
            line.append(", \"Goods\": ").append(quoted(sale.goods(), "\\\""));
            line.append(", \"Pieces\": ").append(sale.pieces());
            line.append(", \"Price\": ").append(sale.price() / 100.0);
            line.append(", \"Amount\": ").append(sale.amount() / 100.0).append("}\n");
        }
    };

    private static final DateTimeFormatter DOTTED = DateTimeFormatter.ofPattern("dd.MM.yyyy");
    private static final int ORDER_DIGITS = 8;

    private final String head;

    SalesDialect(String head) {
        this.head = head;
    }

    abstract void append(Sale sale, StringBuilder line);

    /** The text above the rows. */
    String head() {
        return head;
    }

    /** The text below rows with this amount. */
    String foot(long cents) {
        return "";
    }

    Charset charset() {
        return this == ACCOUNTING ? Charset.forName("windows-1251") : StandardCharsets.UTF_8;
    }

    private static String order(Sale sale) {
        String digits = Long.toString(sale.number());
        return "N" + "0".repeat(Math.max(0, ORDER_DIGITS - digits.length())) + digits;
    }

    private static String quoted(String text, String escapedQuote) {
        return '"' + text.replace("\"", escapedQuote) + '"';
    }

    /** Such as {@code 12 345,60}. */
    private static CharSequence grouped(long cents) {
        StringBuilder text = new StringBuilder().append(BigDecimal.valueOf(cents, 2));
        int comma = text.length() - 3;
        text.setCharAt(comma, ',');
        for (int space = comma - 3; space > 0; space -= 3) {
            text.insert(space, ' ');
        }
        return text;
    }
}
