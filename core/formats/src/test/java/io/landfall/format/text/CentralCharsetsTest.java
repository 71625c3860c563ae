package io.landfall.format.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CentralCharsetsTest {
    private static List<String> readings(String declared, String charset, String text) throws IOException {
        byte[] bytes = text.getBytes(Charset.forName(charset));
        return TextCharset.candidates(declared, new ByteArrayInputStream(bytes), List.of()).stream()
                .map(name -> new String(bytes, Charset.forName(name)))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Data księgowania;Tytuł;Ilość\nOpłata za prąd;Łódź;Kraków;12 zł;Gdańsk",
                "Číslo účtu;Částka;Měna;Zpráva pro příjemce\nNákup zboží;Plzeň;Poštovné;Müller",
                "Dátum;Množstvo;Dodávateľ\nKošice;Žilina;mäso;päť;čerešne",
                "Megnevezés;Hőmérséklet °C;Fűtés\nGyőr;Gödöllő;szőlő;műszaki díj;előírás",
                "Količina;Plaćeno;Dobavljač\nĐakovo;Šibenik;Varaždin;voće;građa",
                "Preţ;Judeţ;Bucăţi\nBraşov;Bacău;Târgovişte;brânză"
            })
    void findsEachCharsetOfALanguage(String text) throws IOException {
        for (String charset : List.of("windows-1250", "ISO-8859-2", "IBM852")) {
            assertThat(readings("auto", charset, text)).as(charset).containsExactly(text);
            assertThat(readings("windows-1250", charset, text)).as(charset).containsExactly(text);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1252, Größe;Fläche m²;Volumen m³;Bürobedarf;5 €",
        "windows-1252, Libellé;Crème fraîche;Siège;Coût;Bœuf;Noël;Hélène",
        "windows-1252, Año;Señal;Dirección;Logroño;Nº",
        "windows-1252, Descrição;Operações;São João;Mês",
        "windows-1252, Città;Forlì;Cantù;caffè;Salò",
        "windows-1252, Beløb;Mængde;Rødovre;Tromsø;Århus;Næstved",
        "windows-1252, Søren;Hélène;Niccolò;José;Loïc",
        "windows-1251, Модель;Цена;Hоутбук Lenovo;Mонитор;Клавиатура беспроводная",
        "IBM866, Наименование;Количество;Стоимость товара"
    })
    void prefersTheTrueCharsetOfWesternAndCyrillicTexts(String charset, String text) throws IOException {
        assertThat(readings("auto", charset, text)).startsWith(text);
        assertThat(readings(charset, charset, text)).containsExactly(text);
    }

    @ParameterizedTest
    @CsvSource({
        "ISO-8859-2, Názov;Hmotnosť;Dátum",
        "ISO-8859-2, Košice;Prešov",
        "windows-1250, Będzin;Częstochowa",
        "windows-1250, Sumă;Factură",
        "windows-1250, Plzeň;Tábor",
        "windows-1250, ár;áru;díj;év;hó;név;szám;cím;tétel;kód;adó;betű",
        "IBM852, Preţuri;Galaţi",
        "windows-1252, «Café Léon»;Août;Forêt;Pièce",
        "windows-1252, València;Referència;Adreça"
    })
    void judgesALetterByItsPlaceInTheWord(String charset, String text) throws IOException {
        assertThat(readings("auto", charset, text)).startsWith(text);
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1250, kusů;Dodávka",
        "ISO-8859-2, Meď;Zásoba",
        "ISO-8859-2, ľudské;Názov",
        "windows-1250, Naročene;Izključene",
        "windows-1252, Quantità;àèìòù"
    })
    void asksIfFewWordsFitTwoCharsets(String charset, String text) throws IOException {
        assertThat(readings("auto", charset, text)).contains(text).hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Libellé;Pièce", "Año;Dirección", "Stück;Größe", "CO2 µatm;Dicke µm"})
    void asksNothingAboutFewWordsOfOneWesternLanguage(String text) throws IOException {
        assertThat(readings("auto", "windows-1252", text)).containsExactly(text);
    }

    @Test
    void offersAChoiceForOneWord() throws IOException {
        assertThat(readings("auto", "windows-1250", "Wrocław;5")).startsWith("Wrocław;5", "Wroc³aw;5");
    }
}
