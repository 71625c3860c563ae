package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.FilledForm.Layout;
import io.landfall.cli.combine.generated.FilledForm.Part;
import io.landfall.cli.combine.generated.FilledForm.Section;
import io.landfall.cli.combine.generated.FilledForm.Topic;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/** The forms of several senders for three months, of which one in the last month is changed, and their true totals. */
final class GeneratedForms {
    static final int LAST_MONTH = 3;
    static final String ALL_MONTHS = "All months";

    /** The last part of each is kept for an insertion. */
    static final List<Topic> TOPICS = List.of(
            new Topic(
                    "Продажи",
                    "Всего продано",
                    "Количество",
                    "Выручка",
                    "Средняя цена",
                    List.of("Хлеб", "Молоко", "Крупа", "Овощи", "Рыба", "Сахар", "Орехи")),
            new Topic(
                    "Перевозки",
                    "Итого перевозок",
                    "Рейсы",
                    "Затраты",
                    "Стоимость рейса",
                    List.of("Автобусы", "Фургоны", "Самосвалы", "Цистерны", "Тягачи", "Катера", "Паромы")),
            new Topic(
                    "Ремонт",
                    "Всего по ремонту",
                    "Заявки",
                    "Оплачено",
                    "Средний счёт",
                    List.of("Кровля", "Фасады", "Лифты", "Подвалы", "Окна", "Отопление", "Дворы")));

    /** Each sender's usual name, followed by other spellings. */
    private static final List<List<String>> SENDERS = List.of(
            List.of("Псковский филиал", "Филиал в г. Пскове", "Псковкий филиал", "ПСКОВСКИЙ ФИЛИАЛ"),
            List.of("Самарский филиал", "Самарский ф-л", "Самарскй филиал", "Филиал «Самарский»"),
            List.of("Вологодский филиал", "Вологодский", "Волгодский филиал", "Вологодский филиал ООО"),
            List.of("Иркутский филиал", "Филиал в Иркутске", "Иркуцкий филиал", "Irkutskiy filial"));

    final FormChange change;
    final FilledForm changed;

    /** In the order of their arrival. */
    final List<FilledForm> sent = new ArrayList<>();

    private final List<FilledForm> counting = new ArrayList<>();
    private final Random random;

    /** Names a total by its period, the label of its line and the header of its column. */
    record Place(String period, String line, String column) {}

    /** Successive seeds go through all changes. */
    GeneratedForms(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        change = List.of(FormChange.values()).get(Math.floorMod(seed, FormChange.values().length));
        Layout layout = new Layout(random.nextBoolean(), random.nextBoolean(), random.nextBoolean());
        List<Topic> topics = some(TOPICS, 1 + random.nextInt(3));
        List<List<String>> senders = some(SENDERS, 2 + random.nextInt(2));
        List<Integer> sizes = topics.stream().map(any -> 3 + random.nextInt(4)).toList();
        int withRatio = random.nextInt(topics.size());
        for (int month = 1; month <= LAST_MONTH; month++) {
            for (List<String> sender : senders) {
                FilledForm form = new FilledForm(layout, sender.get(0), month);
                for (int i = 0; i < topics.size(); i++) {
                    form.sections.add(filled(new Section(topics.get(i), 100 * (i + 1), i == withRatio), sizes.get(i)));
                }
                counting.add(form);
            }
        }
        sent.addAll(counting);
        int sender = random.nextInt(senders.size());
        changed = counting.get(counting.size() - senders.size() + sender);
        apply(
                changed.sections.get(change == FormChange.TYPE_OVER_RATIO ? withRatio : random.nextInt(topics.size())),
                senders.get(sender).get(1 + random.nextInt(3)));
    }

    private <T> List<T> some(List<T> all, int count) {
        List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, count);
    }

    private Section filled(Section section, int size) {
        for (int i = 0; i < size; i++) {
            section.parts.add(part(section.topic.parts().get(i), section.code + i + 1));
        }
        return section;
    }

    private Part part(String label, int code) {
        long count = 100L + random.nextInt(200);
        return new Part(label, label, code, count, count * (900 + random.nextInt(300)) + random.nextInt(100));
    }

    private void apply(Section section, String spelling) {
        List<Part> parts = section.parts;
        int index = random.nextInt(parts.size());
        Part part = parts.get(index);
        switch (change) {
            case NONE -> {}
            case INSERT -> {
                parts.add(index, part(Sheet.last(section.topic.parts()), section.code + parts.size() + 1));
                if (random.nextBoolean()) {
                    renumber(section);
                }
            }
            case RENAME -> {
                String label = random.nextBoolean() ? part.label() + " (все виды)" : "Основная группа";
                parts.set(index, new Part(part.line(), label, part.code(), part.count(), part.amount()));
            }
            case MOVE -> Collections.swap(parts, index, (index + 1 + random.nextInt(parts.size() - 1)) % parts.size());
            case DELETE -> parts.remove(index);
            case RESPELL -> changed.sender = spelling;
            case RESEND -> {
                sent.add(sent.indexOf(changed), copy(changed));
                changed.sender = spelling;
                parts.set(index, part(part.label(), part.code()));
            }
            case THOUSANDS -> section.isInThousands = true;
            case TYPE_OVER_SUM -> section.errorOfSum = 10L + random.nextInt(random.nextBoolean() ? 90 : 90_000);
            case TYPE_OVER_RATIO -> section.errorOfRatio = 2L + random.nextInt(200);
        }
    }

    private static void renumber(Section section) {
        for (int i = 0; i < section.parts.size(); i++) {
            Part part = section.parts.get(i);
            section.parts.set(
                    i, new Part(part.line(), part.label(), section.code + i + 1, part.count(), part.amount()));
        }
    }

    private static FilledForm copy(FilledForm form) {
        FilledForm copy = new FilledForm(form.layout, form.sender, form.month);
        for (Section section : form.sections) {
            copy.sections.add(new Section(section.topic, section.code, section.hasRatio));
            Sheet.last(copy.sections).parts.addAll(section.parts);
        }
        return copy;
    }

    /** Writes the forms of these months, each a minute after the one before. */
    void writeTo(Path folder, int firstMonth, int lastMonth) throws IOException {
        Files.createDirectories(folder);
        for (int i = 0; i < sent.size(); i++) {
            FilledForm form = sent.get(i);
            if (form.month >= firstMonth && form.month <= lastMonth) {
                Path file = folder.resolve(fileName(form));
                form.write(file);
                Files.setLastModifiedTime(
                        file,
                        FileTime.from(Instant.parse("2025-04-02T09:00:00Z").plusSeconds(60L * i)));
            }
        }
    }

    /** A form that is sent again has a name of its own, also on a disk that ignores case. */
    String fileName(FilledForm form) {
        return change == FormChange.RESEND && form.equals(changed)
                ? form.fileName().replace(".xlsx", " (2).xlsx")
                : form.fileName();
    }

    /** The totals of each month and of all months. A ratio is that of the totals. */
    Map<Place, BigDecimal> totals() {
        Map<Place, BigDecimal> totals = new HashMap<>();
        for (FilledForm form : counting) {
            for (Section section : form.sections) {
                for (String period : List.of(
                        ALL_MONTHS, YearMonth.of(FilledForm.YEAR, form.month).toString())) {
                    section.parts.forEach(part -> add(totals, period, section, part));
                    add(totals, period, section, section.total());
                }
            }
        }
        return totals;
    }

    private static void add(Map<Place, BigDecimal> totals, String period, Section section, Part part) {
        Topic topic = section.topic;
        BigDecimal count = totals.merge(
                new Place(period, part.line(), topic.count()), BigDecimal.valueOf(part.count()), BigDecimal::add);
        BigDecimal amount = totals.merge(
                new Place(period, part.line(), topic.amount()), BigDecimal.valueOf(part.amount()), BigDecimal::add);
        if (section.hasRatio) {
            totals.put(new Place(period, part.line(), topic.ratio()), FilledForm.ratio(amount, count));
        }
    }
}
