package io.landfall.contract.internal.words;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The functions that spreadsheets have or Landfall adds, each with its other spellings. */
public final class FunctionNames {
    private static final String SPELLINGS = """
            IF=ЕСЛИ IFS=ЕСЛИМН=УСЛОВИЯ IFERROR=COALESCE=IFNULL=IFNA=ЕСЛИОШИБКА ISBLANK=ЕПУСТО ISERROR=ЕОШИБКА
            AND=И OR=ИЛИ NOT=НЕ TRUE=ИСТИНА FALSE=ЛОЖЬ
            ROUND=ОКРУГЛ ROUNDUP=ОКРУГЛВВЕРХ ROUNDDOWN=TRUNC=ОКРУГЛВНИЗ=ОТБР INT=FLOOR=ЦЕЛОЕ CEILING=CEIL MOD=ОСТАТ
            ABS SIGN=ЗНАК SQRT=КОРЕНЬ POWER=POW=СТЕПЕНЬ EXP LN LOG LOG10 PI=ПИ
            SIN COS TAN ASIN ACOS ATAN ATAN2 RADIANS=РАДИАНЫ DEGREES=ГРАДУСЫ
            MIN=МИН MAX=МАКС SUM=СУММ AVERAGE=AVG=СРЗНАЧ MEDIAN=МЕДИАНА STDEV=STDDEV=СТАНДОТКЛОН COUNT=СЧЁТ=СЧЕТ
            CONCAT=CONCATENATE=СЦЕПИТЬ=СЦЕП LEN=LENGTH=ДЛСТР LEFT=ЛЕВСИМВ RIGHT=ПРАВСИМВ MID=ПСТР TRIM=СЖПРОБЕЛЫ
            UPPER=ПРОПИСН LOWER=СТРОЧН SUBSTITUTE=ПОДСТАВИТЬ EXACT=СОВПАД VALUE=ЗНАЧЕН
            DATE=ДАТА TIME=ВРЕМЯ YEAR=ГОД MONTH=МЕСЯЦ DAY=ДЕНЬ HOUR=ЧАС MINUTE=МИНУТЫ WEEKDAY=ДЕНЬНЕД TODAY=СЕГОДНЯ
            ROW=СТРОКА SECONDS SMOOTH DERIVATIVE INTEGRAL FIRST LAST PREVIOUS LOOKUP=XLOOKUP=VLOOKUP=ПРОСМОТР=ВПР
            """;
    private static final Map<String, String> STANDARD = new TreeMap<>();
    private static final Map<String, String> RUSSIAN = new TreeMap<>();
    private static final String CYRILLIC = "\\p{IsCyrillic}+";

    static {
        for (String function : SPELLINGS.strip().split("\\s+", -1)) {
            List<String> names = List.of(function.split("=", -1));
            names.forEach(name -> STANDARD.put(name, names.get(0)));
            names.stream()
                    .filter(name -> name.matches(CYRILLIC))
                    .forEach(name -> RUSSIAN.putIfAbsent(names.get(0), name));
        }
    }

    private FunctionNames() {}

    public static String standard(String written) {
        String name = written.toUpperCase(Locale.ROOT);
        return STANDARD.getOrDefault(name, name);
    }

    public static boolean isKnown(String name) {
        return STANDARD.containsKey(name);
    }

    public static List<String> all() {
        return List.copyOf(STANDARD.keySet());
    }

    /** The first Russian spelling. A name that is Russian already, or has no such spelling, stays. */
    static String russian(String written) {
        return written.matches(CYRILLIC) ? written : RUSSIAN.getOrDefault(standard(written), written);
    }
}
