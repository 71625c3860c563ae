@import io.landfall.bot.page.overview.OverviewTable
@import io.landfall.bot.text.Texts
@import java.math.BigDecimal
@import java.math.MathContext
@import java.text.NumberFormat
@import java.time.LocalDate
@import java.time.format.DateTimeFormatter
@import java.time.temporal.ChronoUnit
@import java.util.Locale
@import java.util.Optional
@param Texts texts
@param OverviewTable table
<%-- A bar for each period, on a scale that includes 0. A total with remarks has a hollow bar. --%>
!{var periods = table.charted(); Locale locale = Locale.forLanguageTag(texts.language());}
!{var figures = periods.stream().map(period -> table.figure(Optional.empty(), Optional.of(period))).toList();}
!{var range = figures.stream().flatMap(Optional::stream).mapToDouble(BigDecimal::doubleValue).summaryStatistics();}
!{double top = Math.max(0, range.getMax()); double span = top - Math.min(0, range.getMin());}
!{var brief = NumberFormat.getCompactNumberInstance(locale, NumberFormat.Style.SHORT); brief.setMaximumFractionDigits(3);}
!{var label = DateTimeFormatter.ofPattern(table.grid().rules().every() == ChronoUnit.MONTHS ? "LLL yyyy" : "d MMM", locale);}
@if(span > 0)
  <ol id="trend" aria-label="${texts.get("overview.by-period")}">
    @for(int place = 0; place < periods.size(); place++)
      !{LocalDate period = periods.get(place); var figure = figures.get(place); double size = figure.map(BigDecimal::doubleValue).orElse(0.0);}
      !{var remarks = table.remarks(Optional.empty(), Optional.of(period)).stream().map(texts::said).toList();}
      <li class="${remarks.isEmpty() ? "" : "hollow"}" title="${figure.map(texts::number).orElse("")} ${String.join(" ", remarks)}">
        <span>${figure.map(exact -> brief.format(exact.round(new MathContext(3)).doubleValue()).replaceAll("\\h", " ")).orElse("–")}</span>
        <svg aria-hidden="true" viewBox="0 0 1 100" preserveAspectRatio="none"><rect y="${100 * (top - Math.max(0, size)) / span}" width="1" height="${100 * Math.abs(size) / span}"></rect></svg>
        <small>${label.format(period)}</small>
      </li>
    @endfor
  </ol>
@endif
