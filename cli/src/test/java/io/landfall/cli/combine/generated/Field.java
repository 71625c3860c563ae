package io.landfall.cli.combine.generated;

import java.util.List;

/** A column that a generated table may have, with its headers in each language. */
enum Field {
    ROW_NUMBER(Type.TEXT, "No.|#", "№|№ п/п", "Nr.|Pos."),
    GROUP(Type.TEXT, "Branch|Region|Site", "Филиал|Регион|Подразделение", "Filiale|Region|Standort"),
    SUBGROUP(Type.TEXT, "Department|Team", "Отдел|Участок", "Abteilung|Bereich"),
    DATE(Type.DATE, "Date|Posted|Posting date", "Дата|Дата операции", "Datum|Buchungstag|Belegdatum"),
    DOCUMENT(Type.TEXT, "Reference|Invoice|Doc no", "Документ|Номер", "Beleg|Belegnr."),
    ARTICLE(Type.TEXT, "SKU|Code|Item no", "Артикул|Код", "Artikelnr.|Code"),
    PARTY(Type.TEXT, "Company|Name|Account", "Контрагент|Организация", "Firma|Name|Geschäftspartner"),
    PRODUCT(Type.TEXT, "Product|Item", "Товар|Наименование|Номенклатура", "Artikel|Bezeichnung"),
    PURPOSE(Type.TEXT, "Description|Expense type", "Статья|Назначение", "Kostenart|Buchungstext"),
    UNIT(Type.TEXT, "Unit|UoM", "Ед.|Ед. изм.", "Einheit|ME"),
    QUANTITY(Type.COUNT, "Qty|Quantity", "Кол-во|Количество", "Menge|Anzahl"),
    PRICE(Type.LEVEL, "Price|Unit price", "Цена|Цена за ед.", "Preis|Einzelpreis"),
    AMOUNT(Type.MONEY, "Amount|Value|Total", "Сумма|Стоимость", "Betrag|Wert|Summe"),
    TAX(Type.MONEY, "VAT|Tax", "НДС", "MwSt.|USt."),
    GROSS(Type.MONEY, "Gross|Amount with tax", "Всего|Сумма с НДС", "Brutto|Gesamt"),
    DEBIT(Type.MONEY, "Paid out|Debit", "Расход|Дебет", "Soll|Ausgang"),
    CREDIT(Type.MONEY, "Paid in|Credit", "Приход|Кредит", "Haben|Eingang"),
    SIDE(Type.TEXT, "Debit/Credit|Dr/Cr", "Дебет/Кредит|Приход/Расход", "Soll/Haben|S/H"),
    BALANCE(Type.LEVEL, "Balance", "Остаток|Сальдо", "Saldo|Kontostand"),
    PLAN(Type.MONEY, "Budget|Plan", "План", "Plan|Budget"),
    ACTUAL(Type.MONEY, "Actual|Spent", "Факт", "Ist"),
    SHOP(Type.MONEY, "Shop|Retail", "Розница", "Laden"),
    ONLINE(Type.MONEY, "Online", "Интернет", "Online"),
    WHOLESALE(Type.MONEY, "Wholesale", "Опт", "Großhandel"),
    ROW_TOTAL(Type.MONEY, "Total|All channels", "Итого|Всего", "Gesamt|Summe"),
    COMMENT(Type.TEXT, "Comment|Notes", "Примечание|Комментарий", "Bemerkung|Notiz"),
    TIME(Type.TEXT, "Time|Timestamp", "Время", "Zeit|Zeitstempel"),
    TEMPERATURE(Type.LEVEL, "Temperature [°C]", "Температура [°C]", "Temperatur [°C]"),
    PRESSURE(Type.LEVEL, "Pressure [bar]", "Давление [бар]", "Druck [bar]"),
    PROVINCE(Type.TEXT, "Province|State", "Область|Провинция", "Provinz|Bundesland"),
    COUNTRY(Type.TEXT, "Country", "Страна", "Land"),
    DEBIT_ACCOUNT(Type.TEXT, "Account", "Счет", "Konto"),
    CREDIT_ACCOUNT(Type.TEXT, "Account", "Счет", "Konto"),
    GOODS_CHECKED(Type.TEXT, "Checked", "Проверено", "Geprüft"),
    GOODS_FILED(Type.TEXT, "Filed", "Подшито", "Abgelegt"),
    PAPERS_CHECKED(Type.TEXT, "Checked", "Проверено", "Geprüft"),
    PAPERS_FILED(Type.TEXT, "Filed", "Подшито", "Abgelegt"),
    UNNAMED(Type.TEXT, "", "", ""),
    MARGIN(Type.OUTSIDE, "", "", ""),
    SPACER(Type.OUTSIDE, "", "", ""),
    SIDE_GAP(Type.OUTSIDE, "", "", ""),
    SIDE_LABEL(Type.OUTSIDE, "", "", ""),
    SIDE_VALUE(Type.OUTSIDE, "", "", "");

    /** {@code LEVEL} is money that no one adds up, such as a price. {@code OUTSIDE} is not part of the table. */
    enum Type {
        TEXT,
        DATE,
        COUNT,
        MONEY,
        LEVEL,
        OUTSIDE
    }

    private final Type type;
    private final String english;
    private final String russian;
    private final String german;

    Field(Type type, String english, String russian, String german) {
        this.type = type;
        this.english = english;
        this.russian = russian;
        this.german = german;
    }

    Type type() {
        return type;
    }

    boolean isSummed() {
        return type == Type.COUNT || type == Type.MONEY;
    }

    boolean isFigure() {
        return isSummed() || type == Type.LEVEL;
    }

    List<String> headers(Language language) {
        return language.words(english, russian, german);
    }
}
