package io.landfall.cli.combine.generated;

import java.util.List;

/** Invented values for the columns of texts. */
final class Vocabulary {
    private Vocabulary() {}

    static List<String> of(Field field, Language language) {
        return switch (field) {
            case PARTY -> companies(language);
            case PRODUCT -> products(language);
            case PURPOSE -> purposes(language);
            case UNIT -> language.words("pcs|box|pack|roll", "шт|кор.|упак|рул.", "Stk|Karton|Pack|Rolle");
            case GROUP ->
                language.words(
                        "North|South|East|West|Harbour|Old Town|Airport|Riverside",
                        "Север|Юг|Восток|Запад|Порт|Центр|Аэропорт|Заречье",
                        "Nord|Süd|Ost|West|Hafen|Altstadt|Flughafen|Mitte");
            case SUBGROUP ->
                language.words(
                        "Workshop|Office|Showroom|Depot", "Цех|Офис|Магазин|Склад", "Werkstatt|Büro|Verkauf|Lager");
            case COMMENT ->
                language.words(
                        "urgent|paid in cash|see order 418|checked, no issues|second delivery",
                        "срочно|наличными|см. заказ 418|проверено, без замечаний|вторая поставка",
                        "eilig|bar bezahlt|siehe Auftrag 418|geprüft, in Ordnung|zweite Lieferung");
            default -> throw new IllegalArgumentException(field + " has no vocabulary");
        };
    }

    private static List<String> companies(Language language) {
        List<String> stems = language.words(
                "Alderwick|Brindlemoor|Copperfen|Dunmarsh|Elmhollow|Foxbarrow|Gorsewell|Hazelmere|Ivythorn|Larchgate",
                "Берестень|Ветролесье|Горицвет|Дубравник|Ельничек|Заозёрка|Ивоград|Кленовик|Луговень|Мшанка",
                "Ahornquell|Birkenfurt|Dornweiher|Erlenmoos|Föhrenau|Ginsterhöh|Haselried|Kieselgrün|Lärchentor|Moorblüte");
        List<String> forms = language.words(
                "% Ltd|% Trading|% & Sons|% Foods, Inc.|% Garage",
                "ООО \"%\"|АО %|ТД «%»|%-Строй|% Плюс, ООО", "% GmbH|% AG|% & Söhne|Bäckerei %|% Bau KG");
        return stems.stream()
                .flatMap(stem -> forms.stream().map(form -> form.replace("%", stem)))
                .toList();
    }

    private static List<String> products(Language language) {
        List<String> nouns = language.words(
                "Bolt|Hinge|Bracket|Hose|Cable tie|Washer|Drill bit|Brush|Clamp|Tape|Pipe|Hook",
                "Болт|Петля|Уголок|Шланг|Стяжка|Шайба|Сверло|Кисть|Хомут|Лента|Труба|Крюк",
                "Schraube|Scharnier|Winkel|Schlauch|Kabelbinder|Dübel|Bohrer|Pinsel|Schelle|Band|Rohr|Haken");
        List<String> sizes = language.words(
                "| 8 mm| 12 mm| 40x60|, black", "| 8 мм| 12 мм| 40x60|, сталь", "| 8 mm| 12 mm| 40x60|, schwarz");
        return nouns.stream()
                .flatMap(noun -> sizes.stream().map(size -> noun + size))
                .toList();
    }

    private static List<String> purposes(Language language) {
        return language.words(
                "Rent|Electricity|Water|Heating|Cleaning|Postage|Telephone|Insurance|Fuel|Repairs|Travel|Training"
                        + "|Advertising|Software|Stationery|Bank fees|Legal advice|Packaging|Freight|Other",
                "Аренда|Электроэнергия|Вода|Отопление|Уборка|Почта|Связь|Страхование|Топливо|Ремонт|Командировки"
                        + "|Обучение|Реклама|Программы|Канцтовары|Комиссия банка|Услуги юриста|Упаковка|Доставка|Прочее",
                "Miete|Strom|Wasser|Heizung|Reinigung|Porto|Telefon|Versicherung|Kraftstoff|Reparaturen|Reisen|Schulung"
                        + "|Werbung|Software|Bürobedarf|Bankgebühren|Rechtsberatung|Verpackung|Fracht|Sonstiges");
    }
}
